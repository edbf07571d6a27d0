/** Backup and restore: from one ensemble's tree to the disks of a new one. */
import type { Milliseconds, NodeId, Process } from '@lockstep/process'
import { epochAfterLeap } from '../core/disaster-recovery.ts'
import type { Position } from '../core/history.ts'
import type { NodeContext } from '../core/node-context.ts'
import { Storage } from '../core/storage.ts'
import { TreeMachine } from './machine.ts'
import type { Part } from './snapshot.ts'
import type { SessionId, Znode } from './znode.ts'

/**
 * A znode or a session in a backup. Sessions keep neither their secrets nor their identities.
 *
 * @internal
 */
export type TreeItem =
  | { readonly type: 'znode'; readonly path: string; readonly node: Znode }
  | { readonly type: 'session'; readonly id: SessionId; readonly timeoutMs: Milliseconds }

/**
 * The backup items in one part of a tree's snapshot.
 *
 * @internal
 */
export function treeItemsOf(snapshotPart: unknown): readonly TreeItem[] {
  const part = snapshotPart as Part
  return 'nodes' in part
    ? part.nodes.map(([path, node]) => ({ type: 'znode', path, node }))
    : part.sessions.map(([id, { timeoutMs }]) => ({ type: 'session', id, timeoutMs }))
}

/**
 * The ensemble to restore from a backup.
 *
 * @internal
 */
export interface TreeSeedOptions {
  readonly voters: readonly NodeId[]
  /** The cluster ID, from 1 to 2^32, which tells the new ensemble from all others. */
  readonly founding: number
  /** The last transaction of the backup. */
  readonly at: Position
  /** The highest epoch that clients have seen, if the ensemble was recovered or restored since the backup. */
  readonly afterEpoch?: number | undefined
}

/**
 * Collects the items of a backup, and writes them to the empty disks of a new ensemble.
 *
 * No client can resume a restored session. It expires after its timeout and takes its ephemeral znodes along,
 * so the holder of a lock has its usual time to notice the loss.
 *
 * @internal
 */
export class TreeSeed {
  readonly #machine = new TreeMachine()

  add(item: TreeItem): void {
    const { tree } = this.#machine
    if (item.type === 'znode') return tree.put(item.path, item.node)
    const who = { digests: [], address: null, isSuper: false }
    // A server puts its cluster ID before the secret of a client, so none is empty.
    tree.putSession(item.id, { timeoutMs: item.timeoutMs, secret: '', connection: '', who })
  }

  /** The epoch to which the new ensemble leaps. */
  epochOf({ at, afterEpoch = 0 }: TreeSeedOptions): number {
    return epochAfterLeap(Math.max(at.zxid.epoch, afterEpoch))
  }

  /** The process that writes the disk of a voter, and does nothing else. */
  build(options: TreeSeedOptions): (context: NodeContext) => Process {
    const { voters, founding, at } = options
    const state = { at, parts: this.#machine.snapshot() }
    const epoch = this.epochOf(options)
    return (context) => ({
      start: () => {
        const storage = new Storage(context, voters)
        storage.acceptEpoch(epoch, founding)
        storage.install(state)
        // Only this record says that the disk has the whole tree.
        storage.enterEpoch(epoch)
      },
      receive: () => {},
      timeout: () => {},
      view: () => ({ epoch }),
    })
  }
}
