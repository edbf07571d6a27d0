import type { Context } from '@lockstep/process'

/** The target and overrides of each broken context, because fingerprints cannot inspect a proxy. */
export const brokenParts: WeakMap<object, readonly [context: object, broken: object]> =
  new WeakMap()

/**
 * Wraps a context, overriding the methods in `broken`. Flaws break the runtime's guarantees this way, so
 * protocol code is unaware of them. Assigning to the result adds an override, and leaves `context` unchanged.
 *
 * @example
 * // The node responds before its entry is durable.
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
    set: (_target, name, override) => Reflect.set(broken, name, override),
  })
  brokenParts.set(proxy, [context, broken])
  return proxy
}
