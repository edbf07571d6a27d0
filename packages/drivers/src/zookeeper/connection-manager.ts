/**
 * The only use of a private part of `node-zookeeper-client`. Its public interface cannot drop a connection
 * and keep the session, and cannot stop a client that is still connecting. Both functions do without
 * `connectionManager` if a client lacks it.
 */
import type { NodeZooKeeperLink, NodeZooKeeperSession } from './client.ts'

/** The state in which the client does not reconnect. */
const closing = -1

/** The client then reconnects in the same session. */
export function dropConnection({ connectionManager }: NodeZooKeeperLink): void {
  connectionManager?.socket?.destroy()
}

/** Without a connection, `close` takes the next handshake for its reply, and throws outside of any call. */
export function stopConnecting(client: NodeZooKeeperSession): void {
  if (client.connectionManager?.setState === undefined) return client.close()
  client.connectionManager.setState(closing)
  dropConnection(client)
}
