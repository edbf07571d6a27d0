/**
 * Delegate, to many: a dispatcher takes all tasks and gives each one to a worker.
 *
 * ```text
 *   caller ──▶ Dispatcher ──▶ Worker a   (can 'read', 2 at a time)
 *                        └──▶ Worker b   (can 'read' and 'write', 1 at a time)
 * ```
 *
 * A new task goes to the least busy worker that can do it. If all such workers are busy, the task
 * waits. A worker that becomes free takes the oldest waiting task that it can do. So no worker is
 * idle while a suitable task waits, and tasks of one kind start in order.
 *
 * When not to use it: for a single worker, use a queue. Between processes, workers can die
 * silently, and this dispatcher would not notice.
 *
 * Lockstep has the idea in `apps/cli/src/swarm-pool.ts`: a pool gives ranges of seeds to
 * its workers.
 */
import { isAllowing } from '../callback-results.ts'
import { checkBound } from '../bound.ts'

/** A worker that does tasks of some kinds. */
export interface Worker<Task, Result> {
  readonly name: string
  /** How many tasks the worker does at the same time; 1 by default. */
  readonly concurrency?: number
  /** Whether the worker can do this task. The result for one task never changes. */
  can(task: Task): boolean
  work(task: Task): Result | Promise<Result>
}

/**
 * No worker can ever do this task.
 *
 * @example
 * ```ts
 * import { Dispatcher, NoWorkerError } from '@lockstep/patterns/structural/dispatch'
 *
 * const error: unknown = await new Dispatcher([]).dispatch('x').catch((reason: unknown) => reason)
 * if (!(error instanceof NoWorkerError)) throw new Error('there is no worker')
 * ```
 */
export class NoWorkerError extends Error {
  override readonly name = 'NoWorkerError'

  constructor(names: readonly string[]) {
    super(`no worker of [${names.join(', ')}] can do this task; add one that can`)
  }
}

interface WorkerSlot<Task, Result> {
  readonly worker: Worker<Task, Result>
  readonly concurrency: number
  busy: number
}

interface QueuedTask<Task, Result> {
  readonly task: Task
  readonly settle: (result: Promise<Result>) => void
}

/**
 * Gives tasks to workers.
 *
 * `dispatch` is O(workers), and the end of a task is O(waiting tasks).
 *
 * @example
 * ```ts
 * import { Dispatcher } from '@lockstep/patterns/structural/dispatch'
 *
 * const office = new Dispatcher<string, string>([
 *   { name: 'ann', can: (task) => task.startsWith('letter'), work: (task) => `ann: ${task}` },
 *   { name: 'bob', can: () => true, work: (task) => `bob: ${task}` },
 * ])
 * const done = await Promise.all(['letter 1', 'letter 2', 'call'].map((task) => office.dispatch(task)))
 * if (done.join() !== 'ann: letter 1,bob: letter 2,bob: call') throw new Error(done.join())
 * ```
 */
export class Dispatcher<Task, Result> {
  readonly #slots: readonly WorkerSlot<Task, Result>[]
  #waiting: QueuedTask<Task, Result>[] = []

  /** Throws `RangeError` unless the concurrency of each worker is a positive integer. */
  constructor(workers: readonly Worker<Task, Result>[]) {
    this.#slots = workers.map((worker) => {
      const { concurrency = 1 } = worker
      checkBound(`concurrency of ${worker.name}`, concurrency, 1)
      return { worker, concurrency, busy: 0 }
    })
  }

  /** The number of tasks that wait for a worker. */
  get waiting(): number {
    return this.#waiting.length
  }

  /**
   * Returns the result of the worker. Rejects with `NoWorkerError`, or with the error of the
   * worker.
   */
  dispatch(task: Task): Promise<Result> {
    const capable = this.#slots.filter(({ worker }) => isAllowing(worker.can(task)))
    if (capable.length === 0)
      return Promise.reject(new NoWorkerError(this.#slots.map(({ worker }) => worker.name)))
    const free = capable.filter(({ busy, concurrency }) => busy < concurrency)
    const [first] = free.toSorted((a, b) => a.busy / a.concurrency - b.busy / b.concurrency)
    if (first !== undefined) return this.#begin(first, task)
    return new Promise((resolve) => this.#waiting.push({ task, settle: resolve }))
  }

  async #begin(slot: WorkerSlot<Task, Result>, task: Task): Promise<Result> {
    slot.busy += 1
    try {
      return await slot.worker.work(task)
    } finally {
      slot.busy -= 1
      this.#next(slot)
    }
  }

  #next(slot: WorkerSlot<Task, Result>): void {
    const next = this.#waiting.find(({ task }) => isAllowing(slot.worker.can(task)))
    if (next === undefined) return
    this.#waiting = this.#waiting.filter((other) => other !== next)
    next.settle(this.#begin(slot, next.task))
  }
}
