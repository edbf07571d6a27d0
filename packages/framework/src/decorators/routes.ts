import { checkOptions, messageOf, option } from '@lockstep/process/async'
import { warn } from '@lockstep/process/internal'
import { isObject } from '../aop/methods.ts'
import type { BeanClass } from '../ioc/bean-type.ts'
import type { BeanDefinition } from '../ioc/definition.ts'
import type { Argument, ValuesOf } from '../mvc/argument.ts'
import { controller, type RequestMapping, requestMapping } from '../mvc/request-mapping.ts'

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
/** The prefix of each owner that is a controller. */
const prefixes = new WeakMap<object, string>()
/** What each owner that is a controller has said in `inheritsRoutes`. */
const inheritance = new WeakMap<object, boolean | undefined>()
const controllers = new WeakMap<object, BeanDefinition>()
/** The subclasses of controllers that have no `RestController` of their own. */
const heirs = new WeakMap<object, BeanDefinition>()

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

/** The options of `RestController`. */
export interface RestControllerOptions {
  /**
   * Whether the class takes the routes and the prefix of the controller that it extends. By default it does, with
   * a warning, because an interceptor that guards the base class's paths may not guard the new ones.
   */
  readonly inheritsRoutes?: boolean
}

/**
 * Declares a class with mapped methods, its own or inherited, as a controller. Each of their paths begins
 * with `prefix`. The mappings of an overriding method replace the inherited ones.
 *
 * Without `prefix`, a class inherits that of the controller which it extends, and serves its own routes also
 * without it. What it inherits from a controller yields to its own routes, and to any other with the same method and path.
 *
 * `controllerOf(Class)` gives the definition to a context, and a component scan finds it.
 */
export function RestController(
  prefix?: string,
  options: RestControllerOptions = {},
): (type: BeanClass<object>, context?: ClassDecoratorContext) => void {
  checkOptions(options, { inheritsRoutes: option.flag })
  return (type, context) => {
    const owner = context?.metadata ?? (type.prototype as object)
    prefixes.delete(owner)
    inheritance.set(owner, options.inheritsRoutes)
    const definition = define(type, owner, prefix)
    prefixes.set(owner, prefix ?? prefixAt(owner) ?? '')
    controllers.set(type, definition)
  }
}

/** An owner and those of its base classes, the nearest first, up to a controller that is not inherited. */
function chainOf(owner: object | null, inherits = true): readonly object[] {
  if (owner === null || (!inherits && prefixes.has(owner))) return []
  const base = Object.getPrototypeOf(owner) as object | null
  return [owner, ...chainOf(base, inherits && inheritance.get(owner) !== false)]
}

/** The prefix of the nearest controller. */
function prefixAt(owner: object): string | undefined {
  return chainOf(owner)
    .map((one) => prefixes.get(one))
    .find((prefix) => prefix !== undefined)
}

/** The routes of these classes, without those of overridden methods. */
function routesAt([owner, ...bases]: readonly object[]): readonly Route[] {
  if (owner === undefined) return []
  const own = routesByOwner.get(owner) ?? []
  const inherited = routesAt(bases)
  return [...own, ...inherited.filter(({ name }) => !own.some((route) => route.name === name))]
}

/** `prefix` is the class's own. All routes of a class that is not declared as a controller count as inherited. */
function define(
  type: BeanClass<object>,
  owner: object,
  prefix: string | undefined,
  isDeclared = true,
): BeanDefinition {
  const chain = chainOf(owner)
  const base = chain.findIndex((one) => prefixes.has(one))
  const own = isDeclared ? routesAt(base < 0 ? chain : chain.slice(0, base)) : []
  const effective = prefix ?? prefixAt(owner) ?? ''
  const inherited = routesAt(chain)
    .filter((route) => !own.includes(route) || effective !== (prefix ?? ''))
    .flatMap((route) => {
      try {
        return { ...mappingAt(effective, route), isInherited: true }
      } catch (error) {
        // The route may need a variable of its base class's prefix.
        warn(
          `${type.name} does not inherit the route of ${String(route.name)}: ${messageOf(error)}`,
        )
        return []
      }
    })
  if (inherited.length > 0 && !(isDeclared && inheritance.get(owner) === true)) {
    const routes = inherited.map(({ method, pattern }) => `${method} ${pattern.text}`).join(', ')
    warn(
      `${type.name} inherits ${routes}. Check that your interceptors guard these paths, and give it a RestController with inheritsRoutes set to true or false`,
    )
  }
  return controller(type, [...own.map((route) => mappingAt(prefix ?? '', route)), ...inherited])
}

function mappingAt(
  prefix: string,
  { method, path, parameters, name }: Route,
): RequestMapping<object> {
  const fullPath = prefix.replace(/\/$/, '') + path
  return requestMapping(method, fullPath || '/', parameters, (bean: object, ...values) =>
    Reflect.apply(Reflect.get(bean, name) as () => unknown, bean, values),
  )
}

/** Returns the definition of the routes of a class that has the decorator `RestController`, or undefined. */
export function routesOf(type: object): BeanDefinition | undefined {
  return controllers.get(type)
}

/** Returns the definition of the routes of a class that only extends a controller, or undefined. */
export function inheritedRoutesOf(type: BeanClass<unknown>): BeanDefinition | undefined {
  const owners: readonly unknown[] = [
    Reflect.get(type, Reflect.get(Symbol, 'metadata') as symbol),
    type.prototype,
  ]
  const owner = owners.filter(isObject).find((one) => prefixAt(one) !== undefined)
  if (owner === undefined) return undefined
  const definition = heirs.get(type) ?? define(type as BeanClass<object>, owner, undefined, false)
  heirs.set(type, definition)
  return definition
}

/**
 * Returns the definition of a class's routes.
 *
 * @throws {TypeError} if neither it nor a base class has the decorator `RestController`.
 */
export function controllerOf(type: BeanClass<unknown>): BeanDefinition {
  const definition = routesOf(type) ?? inheritedRoutesOf(type)
  if (definition !== undefined) return definition
  throw new TypeError(`${type.name} has no decorator RestController; add one, or use controller(…)`)
}
