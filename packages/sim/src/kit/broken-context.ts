import type { Context } from '@lockstep/process'

/** What each broken context is made of. A fingerprint cannot look into a proxy. */
export const brokenParts: WeakMap<object, readonly [context: object, broken: object]> =
  new WeakMap()

/**
 * A context that keeps every promise but those that `broken` replaces. A flaw breaks the world of a process in
 * this way, so no protocol code knows of flaws. A promise that is assigned to the result later is replaced too,
 * and `context` itself stays as it is.
 *
 * @example
 * // The node answers before its entry is durable.
 * brokenContext(context, { sendOnceSynced: (to, message) => context.send(to, message) })
 */
export function brokenContext<World extends Context>(
  context: World,
  broken: Partial<World>,
): World {
  const proxy = new Proxy(context, {
    get: (target, name) => {
      const found: unknown = Reflect.get(broken, name) ?? Reflect.get(target, name)
      return typeof found === 'function' ? (found.bind(target) as unknown) : found
    },
    set: (_target, name, promise) => Reflect.set(broken, name, promise),
  })
  brokenParts.set(proxy, [context, broken])
  return proxy
}
