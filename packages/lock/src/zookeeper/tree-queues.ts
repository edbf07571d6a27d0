import type { AbortSignal, Milliseconds } from '@lockstep/process'
import { option } from '@lockstep/process/async'
import { checkLockOptions } from '../options.ts'
import { entryNameOf, entryOf, nameOf } from '../queue/names.ts'
import type { OpenQueueSession, QueueEntry, QueueSession } from '../queue/queue-session.ts'
import type { TreeSession } from './tree-session.ts'

/** Says where locks are kept in a tree. */
export interface TreeSettings {
  /** The node above all others. `/lockstep/locks` by default. */
  readonly path?: string
}

/** Opens sessions whose entries are ephemeral sequential nodes, below one parent for each queue. */
export function treeQueues(open: () => TreeSession, settings: TreeSettings): OpenQueueSession {
  checkLockOptions(settings, { path: option.text })
  const { path = '/lockstep/locks' } = settings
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

/** The highest number of a node that another one can follow. ZooKeeper counts with 31 bits. */
const numberMax = 2 ** 31 - 2

class TreeQueues implements QueueSession {
  readonly ttlMs: Milliseconds
  readonly ended: AbortSignal
  readonly #tree: TreeSession
  readonly #path: string

  constructor(tree: TreeSession, path: string) {
    this.ttlMs = tree.ttlMs
    this.ended = tree.ended
    this.#tree = tree
    this.#path = path
  }

  /**
   * Writes, because a read proves nothing. A server that has lost its leader still answers reads for
   * a while, and the leader may have ended the session.
   */
  async keepAlive(): Promise<boolean> {
    const isAlive = await this.#tree.write(this.#path, '')
    if (!isAlive) await this.close()
    return isAlive
  }

  async enter(queue: string, entry: Omit<QueueEntry, 'id'>): Promise<boolean> {
    const parent = this.#parentOf(queue)
    const path = `${parent}/${entryNameOf(entry)}-`
    let id = await this.#tree.createEntry(path)
    if (id === undefined) {
      await this.#tree.ensure(parent)
      id = await this.#tree.createEntry(path)
    }
    if (id === undefined) return false
    if (numberOf(id) <= numberMax) return true
    await this.#tree.remove(id)
    throw new Error(`no numbers are left below ${parent}: delete it while nobody uses it`)
  }

  async entries(queue: string): Promise<readonly QueueEntry[]> {
    const parent = this.#parentOf(queue)
    return queueBelow(parent, (await this.#tree.children(parent)) ?? [])
  }

  async tokenOf({ id }: QueueEntry): Promise<number | undefined> {
    const token = await this.#tree.createdBy(id)
    // The upper half counts leaders. Two million of them fit.
    if (token === undefined || Number.isSafeInteger(token)) return token
    throw new Error(`the zxids are too high for tokens: ${token}`)
  }

  async mark({ id }: QueueEntry, text: string): Promise<void> {
    if (!(await this.#tree.write(id, text))) throw new Error(`the znode ${id} is gone`)
  }

  watch({ id }: QueueEntry, changed: () => void, signal: AbortSignal): Promise<string | undefined> {
    return this.#tree.watch(id, changed, signal)
  }

  remove({ id }: QueueEntry): Promise<boolean> {
    return this.#tree.remove(id)
  }

  close(): Promise<void> {
    return this.#tree.close()
  }

  #parentOf(queue: string): string {
    return `${this.#path}/${nameOf(queue)}`
  }
}

/** The queue that the children of a node make, the oldest entry first. */
export function queueBelow(parent: string, names: readonly string[]): readonly QueueEntry[] {
  return names
    .filter((name) => Number.isInteger(numberOf(name)))
    .toSorted((a, b) => numberOf(a) - numberOf(b))
    .map((name) => entryOf(name.slice(0, -'-0000000000'.length), `${parent}/${name}`))
}

/** The digits that the server has added to a name. `NaN` if there are none. */
function numberOf(name: string): number {
  return Number(/-(\d{10})$/.exec(name)?.[1])
}
