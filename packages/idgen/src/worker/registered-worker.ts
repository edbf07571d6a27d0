/**
 * Permanently assigned worker ids, as in Leaf. With them, a node can start while the registry of the ids is
 * down.
 *
 * The registry never reassigns an id. So a node may use the id that it has cached in a local file.
 *
 * The high-water mark protects against a clock that is behind the last ids. It is kept in the file and in the
 * registry, and `Snowflake.open` waits for it or refuses. If the file is lost, the registry's mark is used,
 * which may be older.
 *
 * Every node name that ever existed uses up one id. If the names of your nodes change, use leases instead.
 */
import type { Milliseconds } from '@lockstep/process'
import { option } from '@lockstep/process/async'
import type { HighWaterMark } from '../high-water-mark.ts'
import { IdError } from '../id-error.ts'
import { checkIdOptions } from '../options.ts'
import type { WorkerLease } from '../worker-lease.ts'

/** Assigns each node a permanent worker id. */
export interface WorkerRegistry {
  /**
   * Returns the id of a node. A new node gets a new id. Rejects with `exhausted` if there are no
   * more ids.
   */
  register(node: string): Promise<{ readonly workerId: number; readonly mark: HighWaterMark }>
}

/** A node's locally cached worker id and high-water mark. */
export interface RememberedWorker {
  readonly node: string
  readonly workerId: number
  readonly markMs: Milliseconds | undefined
  /** The layouts with which the node has made ids. */
  readonly layouts?: readonly string[]
}

/** A node's local copy of its worker id and high-water mark, usually a file. */
export interface WorkerMemory {
  /** Returns the saved worker, or `undefined` if none was ever saved. */
  load(): Promise<RememberedWorker | undefined>
  /** Saves the worker. Resolves once it would survive a crash. */
  save(worker: RememberedWorker): Promise<void>
}

/** Options of `registeredWorker`. */
export interface RegisteredWorkerOptions {
  readonly registry: WorkerRegistry
  readonly memory: WorkerMemory
  /** The permanent name of the node, such as `10.0.0.7:7180`. No other node may have it. */
  readonly node: string
}

/**
 * Returns the worker id of a node, for `Snowflake.open`. If the registry is unavailable, the node falls back
 * to its cached id.
 *
 * @throws {IdError} `invalid-option` if the memory belongs to another node. The registry's error if nothing
 * is cached.
 */
export async function registeredWorker(options: RegisteredWorkerOptions): Promise<WorkerLease> {
  checkIdOptions(options, {
    registry: option.required(option.having('register')),
    memory: option.required(option.having('load', 'save')),
    node: option.required(option.text),
  })
  const { registry, memory, node } = options
  const remembered = await memory.load()
  if (remembered !== undefined && remembered.node !== node) {
    const text = `this memory belongs to node '${remembered.node}', not '${node}': give each node its own`
    throw new IdError('invalid-option', text)
  }
  const registered = await registry.register(node).catch((error: unknown) => {
    const isUnavailable = error instanceof IdError && error.code === 'unavailable'
    if (isUnavailable && remembered !== undefined) return undefined
    throw error
  })
  const workerId = registered?.workerId ?? (remembered as RememberedWorker).workerId
  if (remembered !== undefined && remembered.workerId !== workerId) {
    const text = `node '${node}' remembers worker id ${remembered.workerId} but is registered with ${workerId}: find out which one is right`
    throw new IdError('invalid-option', text)
  }
  return {
    workerId,
    heldUntilMs: () => Number.POSITIVE_INFINITY,
    mark: markOf(memory, { node, workerId }, registered?.mark),
  }
}

/** The later of the two marks wins. Saving must succeed locally, and is best-effort in the registry. */
function markOf(
  memory: WorkerMemory,
  own: Pick<RememberedWorker, 'node' | 'workerId'>,
  registered: HighWaterMark | undefined,
): HighWaterMark {
  return {
    load: async () => {
      const marks = [(await memory.load())?.markMs, await registered?.load()]
      const known = marks.filter((markMs) => markMs !== undefined)
      return known.length === 0 ? undefined : Math.max(...known)
    },
    save: async (markMs) => {
      const response = registered?.save(markMs).catch(() => undefined)
      await memory.save({ ...(await memory.load()), ...own, markMs })
      await response
    },
    layouts: {
      list: async () => {
        const inMemory = (await memory.load())?.layouts ?? []
        const inRegistry = (await registered?.layouts?.list()) ?? inMemory
        return [...new Set([...inMemory, ...inRegistry])]
      },
      add: async (layout) => {
        await registered?.layouts?.add(layout)
        const known = await memory.load()
        if (known?.layouts?.includes(layout) === true) return
        const layouts = [...(known?.layouts ?? []), layout]
        await memory.save({ ...own, markMs: known?.markMs, layouts })
      },
    },
  }
}
