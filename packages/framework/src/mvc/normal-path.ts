import type { WebRequest } from './web-request.ts'

/** A character that a normalized path must percent-encode (RFC 3986, section 3.3). */
const needsEscape = /[^\w\-.~!$&'()*+,;=:@/]/

/** The escapes that `encodeURIComponent` adds although a segment allows those characters. */
const needlessEscape = /%(?:24|26|2B|2C|3A|3B|3D|40)/g

/**
 * Normalizes a path's percent-encoding (RFC 3986, section 6.2.2). Without it, `/%61dmin` would pass an
 * interceptor that guards `/admin`, and still reach that route.
 *
 * A malformed path stays as it is, and routing refuses it.
 */
export function normalPath(path: string): string {
  if (!needsEscape.test(path)) return path
  const normal = (segment: string): string =>
    encodeURIComponent(decodeURIComponent(segment)).replaceAll(needlessEscape, decodeURIComponent)
  try {
    return path.split('/').map(normal).join('/')
  } catch {
    return path
  }
}

/** The same request with its path normalized. It may come from a custom server. */
export function withNormalPath(request: WebRequest): WebRequest {
  const path = normalPath(request.path)
  if (path === request.path) return request
  const overrides: Readonly<Record<PropertyKey, unknown>> = { path, rawPath: request.path }
  return new Proxy(Object.create(request) as WebRequest, {
    get(_, name): unknown {
      const found: unknown = Object.hasOwn(overrides, name)
        ? overrides[name]
        : Reflect.get(request, name)
      return typeof found === 'function' ? found.bind(request) : found
    },
  })
}
