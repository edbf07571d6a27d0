import { isLoopback } from '@lockstep/host/loopback'

/**
 * Whether a page of that origin may open a session here.
 *
 * Any page in a browser can try to connect to a server on loopback, so the server checks where the page came
 * from. A server on loopback accepts only pages from loopback. Comparing `Origin` with `Host` would not do: a
 * foreign name can be rebound to 127.0.0.1. A server that listens elsewhere also accepts pages from the host
 * that they asked for. Non-browser clients send no `Origin`, and are accepted.
 */
export function isOriginAllowed(
  origin: string | undefined,
  hostHeader: string | undefined,
  listening: string,
): boolean {
  if (origin === undefined) return true
  if (!URL.canParse(origin)) return false
  const page = new URL(origin)
  if (isLoopback(page.hostname)) return true
  return !isLoopback(listening) && page.host === hostHeader
}
