/**
 * The drivers call a callback in the async context of the code that opened the connection. Its statements
 * would then go to that code's global transaction, and be lost with its rollback.
 */
import { captureContext } from '@lockstep/process/internal'

/** A client's `query` or `execute`, in any of its forms. */
export type Send = (...statement: readonly unknown[]) => unknown

/** Binds a callback to the current async context. */
export function bound<Callback extends (...results: never[]) => unknown>(
  callback: Callback,
): Callback {
  const enter = captureContext()
  return function (this: unknown, ...results) {
    return enter(() => callback.apply(this, results))
  } as Callback
}

export function withBoundCallback(statement: readonly unknown[]): readonly unknown[] {
  return statement.map((one) => (typeof one === 'function' ? bound(one as Send) : one))
}

const patchedConnections = new WeakSet<object>()

/** Makes a connection of the real pool bind its callbacks. It stays the same object, because ORMs and pools compare it. */
export function bindingCallbacks<Connection extends object>(connection: Connection): Connection {
  if (patchedConnections.has(connection)) return connection
  patchedConnections.add(connection)
  for (const method of ['query', 'execute']) {
    const send = Reflect.get(connection, method) as Send | undefined
    if (send !== undefined)
      Reflect.set(connection, method, (...statement: readonly unknown[]) =>
        send.apply(connection, [...withBoundCallback(statement)]),
      )
  }
  return connection
}
