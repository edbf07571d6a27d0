import { checkOptions, option } from '@lockstep/process/async'
import { warn } from '@lockstep/process/internal'
import { Aspect } from '../aop/aspect.ts'
import type { BeanType } from '../ioc/bean-type.ts'
import { ApplicationListener } from '../ioc/context/events.ts'
import { Lifecycle } from '../ioc/context/lifecycle.ts'
import {
  type BeanDefinition,
  type BeanOptions,
  component,
  type BeanArgs,
} from '../ioc/definition.ts'
import { HandlerExceptionResolver } from '../mvc/handler-exception-resolver.ts'
import { HandlerInterceptor } from '../mvc/handler-interceptor.ts'

const definitions = new WeakMap<object, BeanDefinition>()

/** The framework uses all beans of these types. With any other token, a subclass could make an injection ambiguous. */
const inheritable: ReadonlySet<BeanType<unknown>> = new Set([
  ApplicationListener,
  Aspect,
  HandlerExceptionResolver,
  HandlerInterceptor,
  Lifecycle,
])

/** The options of `Component`. */
export interface ComponentOptions<T> extends BeanOptions<T, readonly []> {
  /** Whether the class takes its base class's roles, such as that of a listener. By default it does, with a warning. */
  readonly inheritsRoles?: boolean
}

/**
 * Defines a class as a bean, with the dependencies of its constructor. The compiler checks them.
 *
 * If a base class is a `Component` that `provides` a listener, an aspect, an exception resolver, an interceptor
 * or a `Lifecycle`, so does this class: see `inheritsRoles`. No other option is inherited.
 *
 * `beanOf(Class)` gives the definition to a context, and a component scan finds the class.
 */
export function Component<P extends readonly unknown[], T>(
  ...rest: BeanArgs<P, ComponentOptions<T>>
): (type: new (...dependencies: P) => T, context?: ClassDecoratorContext) => void {
  const { inheritsRoles } = rest[1] ?? {}
  checkOptions({ inheritsRoles }, { inheritsRoles: option.flag })
  return (type) => {
    const own = component(type, ...(rest as BeanArgs<P, BeanOptions<T, readonly []>>))
    const roles =
      inheritsRoles === false ? [] : inheritedBy(type).filter((one) => !own.types.includes(one))
    if (inheritsRoles === undefined && roles.length > 0) {
      const names = roles.map(({ name }) => name).join(', ')
      warn(
        `${type.name} is also called as ${names}, like its base class. Set inheritsRoles to true or false in its Component`,
      )
    }
    definitions.set(type, { ...own, types: [...own.types, ...roles] })
  }
}

function inheritedBy(type: object): readonly BeanType<unknown>[] {
  const base = Object.getPrototypeOf(type) as object | null
  if (base === null) return []
  return definitions.get(base)?.types.filter((one) => inheritable.has(one)) ?? inheritedBy(base)
}

/** Returns the definition of a class that has the decorator `Component`, or undefined. */
export function definitionOf(type: object): BeanDefinition | undefined {
  return definitions.get(type)
}

/** Returns the definition of a class. @throws {TypeError} if it has no decorator `Component`. */
export function beanOf(type: abstract new (...dependencies: never[]) => unknown): BeanDefinition {
  const definition = definitionOf(type)
  if (definition !== undefined) return definition
  throw new TypeError(`${type.name} has no decorator Component; add one, or use component(…)`)
}
