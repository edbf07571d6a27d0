import {
  type BeanDefinition,
  type BeanOptions,
  component,
  type BeanArgs,
} from '../ioc/definition.ts'

const definitions = new WeakMap<object, BeanDefinition>()

/**
 * Defines a class as a bean, with the dependencies of its constructor. The compiler checks them.
 *
 * `beanOf(Class)` gives the definition to a context, and a component scan finds the class.
 */
export function Component<P extends readonly unknown[], T>(
  ...rest: BeanArgs<P, BeanOptions<T, readonly []>>
): (type: new (...dependencies: P) => T, context?: ClassDecoratorContext) => void {
  return (type) => {
    definitions.set(type, component(type, ...rest))
  }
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
