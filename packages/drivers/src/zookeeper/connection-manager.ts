/**
 * The only use of a private part of `node-zookeeper-client`. Its public interface cannot drop a connection
 * and keep the session, and cannot stop a client that is still connecting. Both functions tolerate a client
 * without `connectionManager`.
 */
import type { NodeZooKeeperLink, NodeZooKeeperSession } from './client.ts'

/** The state in which the client does not reconnect. */
const closing = -1

/** Destroys the socket. The client then reconnects in the same session. */
export function dropConnection({ connectionManager }: NodeZooKeeperLink): void {
  connectionManager?.socket?.destroy()
}

/**
 * Stops a client that is not connected. Its `close` would mistake the next handshake for its reply, and throw
 * an uncaught error.
 */
export function stopConnecting(client: NodeZooKeeperSession): void {
  if (client.connectionManager?.setState === undefined) return client.close()
  client.connectionManager.setState(closing)
  dropConnection(client)
}
