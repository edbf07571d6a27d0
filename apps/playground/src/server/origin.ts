import type { IncomingMessage } from 'node:http'
import { networkInterfaces } from 'node:os'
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

/** The pages that a server accepts: those of `isOriginAllowed`, and those of the host names that lead to it. */
export class OriginPolicy {
  readonly #listening: string
  readonly #allowedHosts: readonly string[]

  constructor(listening: string, allowedHosts: readonly string[]) {
    this.#listening = listening
    this.#allowedHosts = allowedHosts.map((name) => name.toLowerCase())
  }

  allows(origin: string | undefined, hostHeader: string | undefined): boolean {
    if (isOriginAllowed(origin, hostHeader, this.#listening)) return true
    return URL.canParse(origin ?? '') && this.#allowedHosts.includes(new URL(origin ?? '').hostname)
  }
}

/** Whether a request says that a proxy has passed it on. Its sender may then be on any machine. */
export function isForwarded({ headers }: IncomingMessage): boolean {
  return ['forwarded', 'x-forwarded-for', 'x-real-ip'].some((name) => name in headers)
}

/** The origins under which other machines may reach a server that listens on `host`. */
export function networkOrigins(host: string, port: number): readonly string[] {
  if (isLoopback(host)) return []
  if (host !== '0.0.0.0' && host !== '::') return [originOf(host, port)]
  return Object.values(networkInterfaces())
    .flatMap((addresses) => addresses ?? [])
    .filter(({ internal, family }) => !internal && family === 'IPv4')
    .map(({ address }) => originOf(address, port))
}

export function originOf(host: string, port: number): string {
  return `http://${host.includes(':') ? `[${host}]` : host}:${port}`
}
