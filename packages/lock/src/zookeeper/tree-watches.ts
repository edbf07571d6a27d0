import type { AbortSignal } from '@lockstep/process'
import type { TreeSession } from './tree-session.ts'

/** The listeners of one znode. */
interface Watch {
  readonly listeners: Set<() => void>
  readonly fire: () => void
}

/**
 * Shares one watcher per znode among all callers. A ZooKeeper client cannot remove a watcher, so each caller
 * that gave up would leak one until the holder leaves.
 */
export class TreeWatches {
  readonly #tree: TreeSession
  readonly #watches = new Map<string, Watch>()

  constructor(tree: TreeSession) {
    this.#tree = tree
  }

  /** As `TreeSession.watch`, but the signal always ends the watch. */
  async watch(path: string, changed: () => void, signal: AbortSignal): Promise<string | undefined> {
    if (signal.aborted) return this.#tree.watch(path, changed, signal)
    const watch = this.#watches.get(path) ?? this.#begin(path)
    watch.listeners.add(changed)
    signal.addEventListener('abort', () => watch.listeners.delete(changed))
    const data = await this.#tree.watch(path, watch.fire, signal)
    if (data === undefined) this.#watches.delete(path)
    return data
  }

  #begin(path: string): Watch {
    const listeners = new Set<() => void>()
    const fire = (): void => {
      if (this.#watches.get(path) === watch) this.#watches.delete(path)
      for (const listener of listeners) listener()
    }
    const watch = { listeners, fire }
    this.#watches.set(path, watch)
    return watch
  }
}
