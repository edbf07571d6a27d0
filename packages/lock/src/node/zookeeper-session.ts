import { type NodeZooKeeperSession, openZooKeeperSession, unlessZnodeGone } from '@lockstep/drivers'
import type { TreeSession } from '@lockstep/lock'

/** Connects a client. Requests wait for the connection. */
export function zooKeeperSession(
  client: NodeZooKeeperSession,
  acl?: readonly object[],
): TreeSession {
  const session = openZooKeeperSession(client, { acl })
  const isDone = async (request: Promise<void>): Promise<boolean> =>
    (await unlessZnodeGone(request.then(() => true))) ?? false
  return {
    get ttlMs() {
      return session.sessionMs()
    },
    ended: session.ended,
    ensure: (path, data) => unlessZnodeGone(session.ensure(path, data)),
    createEntry: (path) => unlessZnodeGone(session.createEphemeralSequential(path)),
    children: (path) => unlessZnodeGone(session.children(path)),
    createdBy: (path) => session.createdBy(path),
    isEphemeral: async (path) => (await session.isEphemeral?.(path)) !== false,
    write: (path, data) => isDone(session.write(path, data)),
    watch: (path, changed, signal) =>
      unlessZnodeGone(signal.aborted ? session.read(path) : session.watch(path, changed)),
    remove: (path) => isDone(session.remove(path)),
    close: async () => session.close(),
  }
}
