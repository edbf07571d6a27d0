import type { AbortSignal, Milliseconds } from '@lockstep/process'
import { option } from '@lockstep/process/async'
import { LockError, permanentFailure } from '../core/lock-error.ts'
import { checkLockOptions } from '../core/options.ts'
import { entryNameOf, entryOf, encodeName } from '../queue/names.ts'
import {
  noWatch,
  type OpenQueueSession,
  type QueueEntry,
  type QueueSession,
} from '../queue/queue-session.ts'
import type { TreeSession } from './tree-session.ts'
import { TreeWatches } from './tree-watches.ts'

/**
 * The location of the locks in a znode tree.
 *
 * Each resource has a parent znode, marked `lockstep lock`. A session deletes empty ones after 64 other names and
 * when it closes, so a crash leaves at most 64 unused ones. Your own znodes and data at `path` stay. A foreign
 * sequential znode in a queue counts as a holder only if it is ephemeral.
 */
export interface TreeSettings {
  /** The root znode of the locks. `/lockstep/locks` by default. */
  readonly path?: string
}

/** Opens sessions whose entries are ephemeral sequential znodes, below one parent for each queue. */
export function treeQueues(open: () => TreeSession, settings: TreeSettings): OpenQueueSession {
  checkLockOptions(settings, { path: option.text })
  const { path = '/lockstep/locks' } = settings
  if (!/^(\/[^/]+)+$/.test(path)) {
    const text = `path must begin with a slash and end without one, such as '/lockstep/locks', not '${path}'`
    throw new LockError('invalid-option', text)
  }
  return async (signal) => {
    const tree = open()
    const giveUp = (): void => void tree.close()
    signal.addEventListener('abort', giveUp)
    try {
      await tree.ensure(path)
      if (tree.ended.aborted) throw new Error('the session ended as soon as it had begun')
      return new TreeQueues(tree, path)
    } catch (error) {
      giveUp()
      throw error
    } finally {
      signal.removeEventListener('abort', giveUp)
    }
  }
}

/** The highest sequence number that can have a successor. ZooKeeper's counter has 31 bits. */
const numberMax = 2 ** 31 - 2

/**
 * A session removes the parent of a queue once it has used this many others since, and when it is closed. So
 * a name that is used often keeps its parent, and a name that is used once leaves none.
 */
export const idleParentsMax = 64

/** Another session can remove an empty parent just after this one has created it. */
const parentAttempts = 3

/** The data of a parent that the locks have created. Any other znode is the application's, and stays. */
const ownParent = 'lockstep lock'

/** No queue has this name, because `encodeName` escapes dots. */
const absentName = '.lockstep-keep-alive'

class TreeQueues implements QueueSession {
  readonly ttlMs: Milliseconds
  readonly ended: AbortSignal
  readonly #tree: TreeSession
  readonly #path: string
  readonly #watches: TreeWatches
  /** The parents of the queues that this session has left, the oldest first. */
  readonly #idleParents = new Set<string>()
  /** The parents that this session has created for entries that are still there. */
  readonly #newParents = new Set<string>()

  constructor(tree: TreeSession, path: string) {
    this.ttlMs = tree.ttlMs
    this.ended = tree.ended
    this.#tree = tree
    this.#path = path
    this.#watches = new TreeWatches(tree)
  }

  /**
   * Writes, because a read proves nothing. A server that has lost its leader still serves reads for a while,
   * and the leader may have expired the session. The znode does not exist, so nothing changes, but only the
   * leader can say so, through its log and after it has checked the session.
   */
  async keepAlive(): Promise<boolean> {
    await this.#tree.write(`${this.#path}/${absentName}`, '')
    const isAlive = !this.ended.aborted
    if (!isAlive) await this.close()
    return isAlive
  }

  async enter(queue: string, entry: Omit<QueueEntry, 'id'>): Promise<boolean> {
    const parent = this.#parentOf(queue)
    const path = `${parent}/${entryNameOf(entry)}-`
    let id = await this.#tree.createEntry(path)
    for (let left = parentAttempts; id === undefined && left > 0; left--) {
      await this.#tree.ensure(parent, ownParent)
      this.#newParents.add(parent)
      id = await this.#tree.createEntry(path)
    }
    if (id === undefined) return false
    if (numberOf(id) <= numberMax) return true
    await this.#tree.remove(id)
    throw permanentFailure(`no numbers are left below ${parent}: delete it while nobody uses it`)
  }

  async entries(queue: string): Promise<readonly QueueEntry[]> {
    const parent = this.#parentOf(queue)
    const all = queueBelow(parent, (await this.#tree.children(parent)) ?? [])
    // A foreign ephemeral znode may be a lock, as with Curator. A persistent one is data, and never goes
    // away.
    const foreign = all.filter(({ holdersMax }) => Number.isNaN(holdersMax))
    if (foreign.length === 0) return all
    const ephemeral = await Promise.all(foreign.map(async ({ id }) => this.#tree.isEphemeral?.(id)))
    const data = new Set(foreign.filter((_, at) => ephemeral[at] === false))
    return all.filter((entry) => !data.has(entry))
  }

  async tokenOf({ id }: QueueEntry): Promise<number | undefined> {
    const token = await this.#tree.createdBy(id)
    // The upper half is the epoch. Two million epochs fit.
    if (token === undefined || Number.isSafeInteger(token)) return token
    throw permanentFailure(`the zxids are too high for tokens: ${token}`)
  }

  async mark({ id }: QueueEntry, text: string): Promise<void> {
    if (!(await this.#tree.write(id, text))) throw new Error(`the znode ${id} is gone`)
  }

  watch({ id }: QueueEntry, changed: () => void, signal: AbortSignal): Promise<string | undefined> {
    return this.#watches.watch(id, changed, signal)
  }

  async remove({ id }: QueueEntry): Promise<boolean> {
    const parent = id.slice(0, id.lastIndexOf('/'))
    const [wasThere, isOwn] = await Promise.all([this.#tree.remove(id), this.#isOwn(parent)])
    if (!isOwn) return wasThere
    this.#idleParents.delete(parent)
    this.#idleParents.add(parent)
    this.#removeParents(idleParentsMax)
    return wasThere
  }

  /** Requests keep their order, so nobody needs to wait for the removals. */
  close(): Promise<void> {
    if (!this.ended.aborted) this.#removeParents(0)
    return this.#tree.close()
  }

  async #isOwn(parent: string): Promise<boolean> {
    if (this.#newParents.delete(parent) || this.#idleParents.has(parent)) return true
    const reading = this.#tree.watch(parent, () => undefined, noWatch.signal)
    return (await reading.catch(() => undefined)) === ownParent
  }

  /** The tree refuses to remove a parent that has entries. The last session that leaves it retries. */
  #removeParents(kept: number): void {
    for (const parent of this.#idleParents) {
      if (this.#idleParents.size <= kept) return
      this.#idleParents.delete(parent)
      this.#tree.remove(parent).catch(() => false)
    }
  }

  #parentOf(queue: string): string {
    return `${this.#path}/${encodeName(queue)}`
  }
}

/** The queue formed by a znode's children, oldest first. */
export function queueBelow(parent: string, names: readonly string[]): readonly QueueEntry[] {
  return names
    .filter((name) => Number.isInteger(numberOf(name)))
    .toSorted((a, b) => numberOf(a) - numberOf(b))
    .map((name) => entryOf(name.slice(0, -'-0000000000'.length), `${parent}/${name}`))
}

/** The sequence number that the server appended to a name. `NaN` if there is none. */
function numberOf(name: string): number {
  return Number(/-(\d{10})$/.exec(name)?.[1])
}
