import type { Port } from '@lockstep/process'

/** The last request for a session that a client of each port has begun, until it has ended. */
const latest = new WeakMap<Port, Promise<unknown>>()

/**
 * Lets the clients of one port ask for their sessions one after the other. A leader takes a second request from that
 * port for a retry, and would never answer the first.
 */
export function inOpeningOrder<Value>(port: Port, open: () => Promise<Value>): Promise<Value> {
  const opened = latest.get(port)?.then(open, open) ?? open()
  const forget = (): void => void (latest.get(port) === opened && latest.delete(port))
  latest.set(port, opened)
  opened.then(forget, forget)
  return opened
}
