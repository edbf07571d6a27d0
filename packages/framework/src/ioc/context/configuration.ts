import type { BeanFactory } from '../bean-factory.ts'
import type { BeanType } from '../bean-type.ts'
import type { BeanDefinition } from '../definition.ts'
import type { Environment } from './environment.ts'

/** What a condition can ask about. */
export interface ConditionContext {
  readonly environment: Environment
  readonly beans: Pick<BeanFactory, 'containsBean'>
}

/** Decides whether a configuration counts. */
export type Condition = (context: ConditionContext) => boolean

/** A set of definitions, such as all beans of one feature. */
export interface Configuration {
  readonly beans?: readonly BeanDefinition[]
  /** Other configurations that this one needs. Each configuration counts once. */
  readonly imports?: readonly Configuration[]
  /** Conditions are asked in order, after all beans without a condition are known. */
  readonly condition?: Condition
}

/** Holds if a profile is active. */
export function onProfile(name: string): Condition {
  return ({ environment }) => environment.hasProfile(name)
}

/** Holds if a property has this value. Without a value, it must be there and not be false. */
export function onProperty(name: string, value?: unknown): Condition {
  return ({ environment }) => {
    const found = environment.getProperty(name)
    // The environment of a process has only texts.
    const isPlain = typeof value === 'boolean' || typeof value === 'number'
    if (value !== undefined) return found === value || (isPlain && found === String(value))
    return found !== undefined && found !== false && found !== 'false'
  }
}

/** Holds if a bean with this name or type is defined. */
export function onBean(asked: string | BeanType<unknown>): Condition {
  return ({ beans }) => beans.containsBean(asked)
}

/** Holds if no bean with this name or type is defined. So a library can offer a default. */
export function onMissingBean(asked: string | BeanType<unknown>): Condition {
  return ({ beans }) => !beans.containsBean(asked)
}

/** Hands all definitions that count to `register`, imports first. */
export function load(
  root: Configuration,
  context: ConditionContext,
  register: (definitions: readonly BeanDefinition[]) => void,
): void {
  const loaded = new Set<Configuration>()
  const conditional = new Set<Configuration>()
  const visit = (configuration: Configuration, isAsked: boolean): void => {
    if (configuration.condition !== undefined && !isAsked) {
      conditional.add(configuration)
      return
    }
    if (loaded.has(configuration)) return
    loaded.add(configuration)
    for (const imported of configuration.imports ?? []) visit(imported, false)
    register(configuration.beans ?? [])
  }
  visit(root, false)
  // The set grows while it is read, because a conditional configuration may import others.
  for (const one of conditional) if (one.condition?.(context) === true) visit(one, true)
}
