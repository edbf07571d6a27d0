import type { NodeId } from '@lockstep/process'
import { HostError } from '../host-error.ts'
import { linkPath } from './wire.ts'

/** Converts an address to a link URL; `undefined` if it is invalid. */
export function tryLinkUrl(address: string): string | undefined {
  const text = /^[^/]+:\d+$/.test(address) ? `ws://${address}` : address
  if (!/^wss?:\/\/[^#@]+$/.test(text) || !URL.canParse(text)) return undefined
  const url = new URL(text)
  if (url.pathname === '/') url.pathname = linkPath
  return url.href
}

function linkUrl(address: string): string {
  const url = tryLinkUrl(address)
  if (url !== undefined) return url
  const text = `'${address}' is not an address. Write host:port, or a URL that begins with ws:// or wss://.`
  throw new HostError('bad-address', text)
}

/** Converts node addresses to link URLs. Throws a `HostError` with code `bad-address`. */
export function linkUrls(addresses: Readonly<Record<NodeId, string>>): Map<NodeId, string> {
  return new Map(Object.entries(addresses).map(([id, address]) => [id, linkUrl(address)]))
}

/**
 * The host and the port of an address, as `startNode` takes them.
 *
 * @throws `HostError` with code `bad-address`.
 */
export function endpointOf(address: string): { readonly host: string; readonly port: number } {
  const { hostname, port, protocol } = new URL(linkUrl(address))
  const defaultPort = protocol === 'wss:' ? 443 : 80
  return { host: hostname.replace(/^\[|\]$/g, ''), port: port === '' ? defaultPort : Number(port) }
}
