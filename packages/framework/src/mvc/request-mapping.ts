/** Controllers: which method of which bean handles which request. */
import { warn } from '@lockstep/process/internal'
import {
  type BeanDefinition,
  beanMethod,
  type BeanProvider,
  type BeanType,
  provider,
  Token,
} from '../ioc/index.ts'
import { Dependency } from '../ioc/dependency.ts'
import { noSuchBean } from '../ioc/registry.ts'
import type { Argument, ValuesOf } from './argument.ts'
import type { Exchange } from './exchange.ts'
import { type HandlerMapping, HandlerMethod } from './handler.ts'
import { ResponseEntity } from './handler-result.ts'
import { bySpecificity, PathPattern, segmentsOf } from './path-pattern.ts'
import { PathTree } from './path-tree.ts'
import { ResponseStatusError } from './response-status-error.ts'

/** Routes requests with a method and a path to a function of `C`. */
export interface RequestMapping<C> {
  readonly method: string
  readonly pattern: PathPattern
  readonly parameters: readonly Argument<unknown>[]
  readonly handle: (bean: C, ...values: readonly never[]) => unknown
  /**
   * Whether it comes from a base class's controller. It then yields to any mapping with the same method and path,
   * and to each matching one that its own controller declares.
   */
  readonly isInherited?: boolean
}

/**
 * Maps requests with any method.
 *
 * @throws {SyntaxError} if the path is not a pattern, or lacks a variable that a parameter names.
 */
export function requestMapping<C, const A extends readonly Argument<unknown>[]>(
  method: string,
  path: string,
  parameters: A,
  handle: (bean: C, ...values: ValuesOf<A>) => unknown,
): RequestMapping<C> {
  const pattern = new PathPattern(path)
  for (const { pathVariable } of parameters) {
    if (pathVariable === undefined || pattern.variables.includes(pathVariable)) continue
    throw new SyntaxError(`the path pattern '${path}' has no variable '${pathVariable}'`)
  }
  return { method, pattern, parameters, handle: handle as RequestMapping<C>['handle'] }
}

type MappingOf = <C, const A extends readonly Argument<unknown>[]>(
  path: string,
  parameters: A,
  handle: (bean: C, ...values: ValuesOf<A>) => unknown,
) => RequestMapping<C>

const mappingOf =
  (method: string): MappingOf =>
  (...mapping) =>
    requestMapping(method, ...mapping)

/** Maps `GET`, and `HEAD` too. */
export const getMapping: MappingOf = mappingOf('GET')
/** Maps `POST`. */
export const postMapping: MappingOf = mappingOf('POST')
/** Maps `PUT`. */
export const putMapping: MappingOf = mappingOf('PUT')
/** Maps `PATCH`. */
export const patchMapping: MappingOf = mappingOf('PATCH')
/** Maps `DELETE`. */
export const deleteMapping: MappingOf = mappingOf('DELETE')

/** A bean and its mappings. */
export interface Controller {
  readonly name: string
  readonly bean: BeanProvider<unknown>
  readonly mappings: readonly RequestMapping<never>[]
}

/** The token by which the handler mapping finds the controllers. */
export const Controller: Token<Controller> = new Token('Controller')

/**
 * Lets a bean handle requests. It is looked up for each request, so it may live in the request's scope. Beside
 * beans of its subclasses, the bean of this very class is used, unless another one is primary.
 */
export function controller<C>(
  type: BeanType<C>,
  mappings: readonly RequestMapping<C>[],
): BeanDefinition {
  const { name } = type
  const defined = new Dependency((injector) => {
    if (!injector.has(type)) throw noSuchBean(type)
    const candidates = injector.definitionsOf?.(type) ?? []
    const [own, ...others] = candidates.filter(({ types }) => types[0] === type)
    const isOwnChosen = others.length === 0 && !candidates.some(({ isPrimary }) => isPrimary)
    return provider(type, isOwnChosen ? own?.name : undefined).resolve(injector)
  })
  return beanMethod(Controller, [defined], (bean) => ({ name, bean, mappings }), {
    name: `controller of ${name}`,
  })
}

interface Route {
  readonly method: string
  readonly pattern: PathPattern
  readonly handler: HandlerMethod
  readonly controller: Controller
  readonly isInherited: boolean
}

/** Finds the method for a request. The most specific path wins, and then the first one. */
export class RequestMappingHandlerMapping implements HandlerMapping {
  readonly #routes: readonly Route[]
  readonly #tree: PathTree
  /** Paths without wildcards. No other pattern is more specific. */
  readonly #literal = new Map<string, Route[]>()
  /** The inherited routes that have yielded a request, and so have caused their warning. */
  readonly #hidden = new Set<Route>()

  constructor(controllers: readonly Controller[]) {
    this.#routes = withoutDuplicates(controllers.flatMap(routesOf)).toSorted((a, b) =>
      bySpecificity(a.pattern, b.pattern),
    )
    this.#tree = new PathTree(this.#routes.map(({ pattern }) => pattern))
    for (const one of this.#routes) {
      if (!one.pattern.isLiteral || one.isInherited) continue
      const others = this.#literal.get(one.pattern.text)
      if (others === undefined) this.#literal.set(one.pattern.text, [one])
      else others.push(one)
    }
  }

  getHandler(exchange: Exchange): HandlerMethod | undefined {
    const { method, path } = exchange.request
    const literal = this.#literal.get(path)?.find((one) => acceptsMethod(one, method))
    if (literal !== undefined) return literal.handler
    const segments = segmentsOf(path)
    const allowed: string[] = []
    for (const index of this.#tree.candidatesFor(segments)) {
      const one = this.#routes[index] as Route
      const pathVariables = one.pattern.match(segments)
      if (pathVariables === undefined) continue
      if (acceptsMethod(one, method)) {
        if (one.isInherited && this.#yields(one, method, segments)) continue
        exchange.pathVariables = pathVariables
        return one.handler
      }
      allowed.push(one.method)
      if (one.method === 'GET') allowed.push('HEAD')
    }
    if (allowed.length === 0) return undefined
    const headers = { allow: [...new Set(allowed)].join(', ') }
    if (method === 'OPTIONS') {
      return new HandlerMethod('OPTIONS', [], () => new ResponseEntity(200, undefined, headers))
    }
    throw new ResponseStatusError(405, `this path takes ${headers.allow}`, { headers })
  }

  /** Whether the subclass declares a route for this request, however unspecific. */
  #yields(inherited: Route, method: string, segments: readonly string[]): boolean {
    for (const index of this.#tree.candidatesFor(segments)) {
      const own = this.#routes[index] as Route
      if (own.isInherited || own.controller !== inherited.controller) continue
      if (!acceptsMethod(own, method) || own.pattern.match(segments) === undefined) continue
      if (!this.#hidden.has(inherited)) {
        warn(
          `'${own.handler.name}' hides the inherited '${inherited.handler.name}'. Map that method again in the subclass to serve it`,
        )
      }
      this.#hidden.add(inherited)
      return true
    }
    return false
  }
}

/**
 * Of two mappings that differ at most in the names of their variables, the second would never be called. It is
 * left out if it is inherited, and refused otherwise.
 */
function withoutDuplicates(mapped: readonly Route[]): readonly Route[] {
  const known = new Map<string, Route>()
  for (const one of mapped.toSorted((a, b) => Number(a.isInherited) - Number(b.isInherited))) {
    const { method, pattern, handler } = one
    const route = `${method} ${pattern.text.replaceAll(/\{[A-Za-z_]\w*/g, '{')}`
    const first = known.get(route)
    if (first === undefined) {
      known.set(route, one)
      continue
    }
    const text = `one route is mapped twice: '${first.handler.name}' and '${handler.name}'`
    if (!one.isInherited) throw new SyntaxError(text)
    if (first.isInherited && first.controller !== one.controller)
      warn(`${text}. Both are inherited, and the first one is served`)
  }
  return [...known.values()]
}

function acceptsMethod({ method }: Route, requested: string): boolean {
  return method === requested || (method === 'GET' && requested === 'HEAD')
}

function routesOf(owner: Controller): readonly Route[] {
  const { name, bean, mappings } = owner
  return mappings.map(({ method, pattern, parameters, handle, isInherited = false }) => ({
    controller: owner,
    isInherited,
    method,
    pattern,
    handler: new HandlerMethod(`${name}: ${method} ${pattern.text}`, parameters, (values) =>
      bean.getBeanAsync().then((found) => handle(found as never, ...(values as readonly never[]))),
    ),
  }))
}
