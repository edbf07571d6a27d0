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

// A standard decorator of a method finds its class only by `context.metadata`, for which compilers need this symbol.
if (!('metadata' in Symbol)) Reflect.set(Symbol, 'metadata', Symbol.for('Symbol.metadata'))

/** By a class's metadata or, for `experimentalDecorators`, by its prototype. Both inherit from the base class's. */
const routesByOwner = new WeakMap<object, readonly Route[]>()
const ownersOfControllers = new WeakSet<object>()
const controllers = new WeakMap<object, BeanDefinition>()

function mappingOf(method: string): Mapping {
  return (path, parameters) =>
    (first: object, second: string | symbol | ClassMethodDecoratorContext): void => {
      const isStandard = typeof second === 'object'
      const name = isStandard ? second.name : second
      if (isStandard ? second.static || second.private : typeof first === 'function') {
        const text = `${String(name)} is mapped to ${method} ${path}, but is not a public method of a RestController`
        throw new TypeError(text)
      }
      const owner: object | undefined = isStandard ? second.metadata : first
      if (owner === undefined) {
        throw new TypeError('routes need decorator metadata, which TypeScript has since 5.2')
      }
      const route = { method, path, parameters: parameters ?? [], name }
      routesByOwner.set(owner, [...(routesByOwner.get(owner) ?? []), route])
    }
}

/**
 * A class's routes, and those of its base classes up to the nearest controller, which serves its own. The
 * mappings of an overriding method replace the inherited ones.
 */
function routesAt(owner: object | null): readonly Route[] {
  if (owner === null || ownersOfControllers.has(owner)) return []
  const own = routesByOwner.get(owner) ?? []
  const inherited = routesAt(Object.getPrototypeOf(owner) as object | null)
  return [...own, ...inherited.filter(({ name }) => !own.some((route) => route.name === name))]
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
 * Declares a class with mapped methods, its own or inherited, as a controller. Each of their paths begins
 * with `prefix`.
 *
 * `controllerOf(Class)` gives the definition to a context, and a component scan finds it.
 */
export function RestController(
  prefix = '',
): (type: BeanClass<object>, context?: ClassDecoratorContext) => void {
  return (type, context) => {
    const owner = context?.metadata ?? (type.prototype as object)
    ownersOfControllers.delete(owner)
    const mappings = routesAt(owner).map(({ method, path, parameters, name }) => {
      const fullPath = prefix.replace(/\/$/, '') + path
      return requestMapping(method, fullPath || '/', parameters, (bean: object, ...values) =>
        Reflect.apply(Reflect.get(bean, name) as () => unknown, bean, values),
      )
    })
    ownersOfControllers.add(owner)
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
