import type { BeanClass } from '../ioc/bean-type.ts'
import type { BeanDefinition } from '../ioc/definition.ts'
import type { Argument, ValuesOf } from '../mvc/argument.ts'
import { controller, requestMapping } from '../mvc/request-mapping.ts'

/** A decorator of a method that takes these values. */
export interface RouteMark<Values extends readonly unknown[]> {
  (method: (...values: Values) => unknown, context: ClassMethodDecoratorContext): void
  <Method extends (...values: Values) => unknown>(
    prototype: object,
    name: string | symbol,
    descriptor: TypedPropertyDescriptor<Method>,
  ): void
}

type Mapping = <const A extends readonly Argument<unknown>[] = []>(
  path: string,
  parameters?: A,
) => RouteMark<ValuesOf<A>>

interface Route {
  readonly method: string
  readonly path: string
  readonly parameters: readonly Argument<unknown>[]
  readonly name: string | symbol
}

/** The routes of the class that is being defined. Both kinds of decorators reach the class after its methods. */
const pending: Route[] = []
const controllers = new WeakMap<object, BeanDefinition>()

function mappingOf(method: string): Mapping {
  return (path, parameters) =>
    (_: unknown, second: string | symbol | ClassMethodDecoratorContext): void => {
      const name = typeof second === 'object' ? second.name : second
      pending.push({ method, path, parameters: parameters ?? [], name })
    }
}

/** Maps `GET`, and `HEAD` too, to a method of a `RestController`. */
export const GetMapping: Mapping = mappingOf('GET')
/** Maps `POST` to a method of a `RestController`. */
export const PostMapping: Mapping = mappingOf('POST')
/** Maps `PUT` to a method of a `RestController`. */
export const PutMapping: Mapping = mappingOf('PUT')
/** Maps `PATCH` to a method of a `RestController`. */
export const PatchMapping: Mapping = mappingOf('PATCH')
/** Maps `DELETE` to a method of a `RestController`. */
export const DeleteMapping: Mapping = mappingOf('DELETE')

/**
 * Makes a controller of a class with mapped methods. Each of their paths begins with `prefix`.
 *
 * `controllerOf(Class)` gives the definition to a context, and a component scan finds it.
 */
export function RestController(
  prefix = '',
): (type: BeanClass<object>, context?: ClassDecoratorContext) => void {
  return (type) => {
    const mappings = pending.splice(0).map(({ method, path, parameters, name }) => {
      if (!Object.hasOwn(type.prototype as object, name)) {
        const text = `${String(name)} is mapped to ${method} ${path}, but is not a public method of a RestController`
        throw new TypeError(text)
      }
      const whole = prefix.replace(/\/$/, '') + path
      return requestMapping(method, whole || '/', parameters, (bean: object, ...values) =>
        Reflect.apply(Reflect.get(bean, name) as () => unknown, bean, values),
      )
    })
    controllers.set(type, controller(type, mappings))
  }
}

/** Returns the definition of the routes of a class that has the decorator `RestController`, or undefined. */
export function routesOf(type: object): BeanDefinition | undefined {
  return controllers.get(type)
}

/** Returns the definition of a class's routes. @throws {TypeError} if it has no decorator `RestController`. */
export function controllerOf(type: BeanClass<unknown>): BeanDefinition {
  const definition = routesOf(type)
  if (definition !== undefined) return definition
  throw new TypeError(`${type.name} has no decorator RestController; add one, or use controller(…)`)
}
