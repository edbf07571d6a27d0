import type { Connect, Listener } from './transport.ts'

/**
 * Connects eagerly and buffers events until there is a listener. The first call of the result takes over that
 * connection. Later calls open new ones.
 */
export function preconnect(connect: Connect): Connect {
  const waiting: ((listener: Listener) => void)[] = []
  let dispatch = (event: (listener: Listener) => void): void => {
    waiting.push(event)
  }
  let first = [
    connect({
      message: (message) => dispatch((listener) => listener.message(message)),
      closed: () => dispatch((listener) => listener.closed()),
    }),
  ]
  return (listener) => {
    const [transport] = first
    first = []
    if (transport === undefined) return connect(listener)
    // As with any connection, no event fires before the caller has the transport.
    queueMicrotask(() => {
      dispatch = (event) => event(listener)
      for (const event of waiting) event(listener)
    })
    return transport
  }
}
