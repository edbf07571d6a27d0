import type { Port } from '@lockstep/process'

/** The last pending session request of each port. */
const latest = new WeakMap<Port, Promise<unknown>>()

/**
 * Serializes the session requests of clients that share a port. A leader treats a second request from that
 * port as a retry, and would never respond to the first.
 */
export function serializeOpen<Value>(port: Port, open: () => Promise<Value>): Promise<Value> {
  const opened = latest.get(port)?.then(open, open) ?? open()
  const forget = (): void => void (latest.get(port) === opened && latest.delete(port))
  latest.set(port, opened)
  opened.then(forget, forget)
  return opened
}
