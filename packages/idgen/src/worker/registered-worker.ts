/**
 * Worker ids that belong to a node forever, as in Leaf. With them, a node can start while the
 * registry of the ids is down.
 *
 * The registry never gives an id to another node. So a node may use the id that it remembers in a
 * local file.
 *
 * The mark protects against a clock that is behind the last ids. It is kept in the file and in the
 * registry, and `Snowflake.open` waits for it or refuses. If the file is lost, the registry's mark
 * is used, which may be older.
 *
 * Every node name that ever existed uses up one id. If the names of your nodes change, use leases
 * instead.
 */
import type { Milliseconds } from '@lockstep/process'
import { option } from '@lockstep/process/async'
import type { HighWaterMark } from '../high-water-mark.ts'
import { IdError } from '../id-error.ts'
import { checkIdOptions } from '../options.ts'
import type { WorkerLease } from '../worker-lease.ts'

/** Gives each node its own worker id forever. */
export interface WorkerRegistry {
  /**
   * Returns the id of a node. A new node gets a new id. Rejects with `exhausted` if there are no
   * more ids.
   */
  register(node: string): Promise<{ readonly workerId: number; readonly mark: HighWaterMark }>
}

/** The worker id that a node remembers as its own, with its mark. */
export interface RememberedWorker {
  readonly node: string
  readonly workerId: number
  readonly markMs: Milliseconds | undefined
  /** The layouts with which the node has made ids. */
  readonly layouts?: readonly string[]
}

/** Keeps the id and the mark of a node outside the registry, usually in a file of its machine. */
export interface WorkerMemory {
  /** Returns the saved worker, or `undefined` if none was ever saved. */
  load(): Promise<RememberedWorker | undefined>
  /** Saves the worker. Resolves once it would survive a crash. */
  save(worker: RememberedWorker): Promise<void>
}

/** Says who the node is, and where its worker id is kept. */
export interface RegisteredWorkerOptions {
  readonly registry: WorkerRegistry
  readonly memory: WorkerMemory
  /** The permanent name of the node, such as `10.0.0.7:7180`. No other node may have it. */
  readonly node: string
}

/**
 * Returns the worker id of a node, for `Snowflake.open`. If the registry does not answer, the node
 * uses the id that it remembers.
 *
 * @throws {IdError} `invalid-option` if the memory belongs to another node. If the node remembers
 * nothing, the error of the registry.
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
    const isSilent = error instanceof IdError && error.code === 'unavailable'
    if (isSilent && remembered !== undefined) return undefined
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

/**
 * The later of the two marks counts. The node's own mark must be saved. The registry's mark is
 * saved only if the registry answers.
 */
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
      const told = registered?.save(markMs).catch(() => undefined)
      await memory.save({ ...(await memory.load()), ...own, markMs })
      await told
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
