import type { BeanFactory } from '../bean-factory.ts'
import type { BeanType } from '../bean-type.ts'
import type { BeanDefinition } from '../definition.ts'
import type { Closeable } from './closeable.ts'
import type { Environment } from './environment.ts'

/** The input of a `Condition`. */
export interface ConditionContext {
  readonly environment: Environment
  readonly beans: Pick<BeanFactory, 'containsBean'>
}

/** Decides whether a configuration applies. */
export type Condition = (context: ConditionContext) => boolean

/** A set of definitions, such as all beans of one feature. */
export interface Configuration {
  readonly beans?: readonly BeanDefinition[]
  /** Other configurations that this one needs. Each configuration is loaded once. */
  readonly imports?: readonly Configuration[]
  /** Conditions are evaluated in order, after all unconditional beans are registered. */
  readonly condition?: Condition
  /**
   * Pools, clients and other objects that the context closes after it has destroyed its beans, also if it fails
   * to start. List them in the order of their creation, such as `[pool, redis, locks]`: the last one is closed
   * first. Each gets 10 s. A `condition` does not apply to them.
   */
  readonly closes?: readonly Closeable[]
}

/** Holds if a profile is active. */
export function onProfile(name: string): Condition {
  return ({ environment }) => environment.hasProfile(name)
}

/** Holds if a property has this value. Without a value, it must be there and not be false. */
export function onProperty(name: string, value?: unknown): Condition {
  return ({ environment }) => {
    const found = environment.getProperty(name)
    // Environment variables are always strings.
    const isPlain = typeof value === 'boolean' || typeof value === 'number'
    if (value !== undefined) return found === value || (isPlain && found === String(value))
    return found !== undefined && found !== false && found !== 'false'
  }
}

/** Holds if a bean with this name or type is defined. */
export function onBean(lookup: string | BeanType<unknown>): Condition {
  return ({ beans }) => beans.containsBean(lookup)
}

/** Holds if no bean with this name or type is defined. So a library can offer a default. */
export function onMissingBean(lookup: string | BeanType<unknown>): Condition {
  return ({ beans }) => !beans.containsBean(lookup)
}

/** Passes all applicable definitions to `register`, imports first. */
export function load(
  root: Configuration,
  context: ConditionContext,
  register: (definitions: readonly BeanDefinition[]) => void,
): void {
  const loaded = new Set<Configuration>()
  const conditional = new Set<Configuration>()
  const visit = (configuration: Configuration, isEvaluated: boolean): void => {
    if (configuration.condition !== undefined && !isEvaluated) {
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

/** What a configuration and its imports close, those of the imports first. */
export function closeablesOf(root: Configuration): readonly Closeable[] {
  const seen = new Set<Configuration>()
  const visit = (configuration: Configuration): readonly Closeable[] => {
    if (seen.has(configuration)) return []
    seen.add(configuration)
    const { imports = [], closes = [] } = configuration
    return [...[...imports].flatMap(visit), ...closes]
  }
  return [...new Set(visit(root))]
}
