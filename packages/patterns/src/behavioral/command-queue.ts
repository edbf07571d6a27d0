/**
 * Command, asynchronous: a queue runs tasks one after the other.
 *
 * ```text
 *   run(a) ─┐
 *   run(b) ─┼─▶ CommandQueue:  a ──▶ b ──▶ c      each run resolves when its own task ends
 *   run(c) ─┘
 * ```
 *
 * Two tasks may each be correct, and still break each other when they overlap. Two writers of one
 * file are an example. In a queue, a task begins only after the task before it has ended. A failure
 * does not stop the queue, and only the caller of the failed task sees it.
 *
 * When not to use it: for work that may overlap (see `Dispatcher`). A task must not wait for
 * another task of the same queue, because both would wait for ever.
 *
 * Lockstep uses it in `apps/playground/src/session/session.ts`, so that a session handles one
 * request at a time. Other users are `apps/playground/src/session/inspector.ts` and
 * `apps/playground/src/live/clients.ts`.
 */

/**
 * The queue is full. The rejected task never starts.
 *
 * @example
 * ```ts
 * import { CommandQueue, QueueFull } from '@lockstep/patterns/behavioral/command-queue'
 *
 * const queue = new CommandQueue({ sizeMax: 1 })
 * const first = queue.run(async () => 'done')
 * const error: unknown = await queue.run(async () => 'too many').catch((reason: unknown) => reason)
 * if (!(error instanceof QueueFull) || (await first) !== 'done')
 *   throw new Error('the queue is full')
 * ```
 */
export class QueueFull extends Error {
  override readonly name = 'QueueFull'

  constructor(sizeMax: number) {
    super(`${sizeMax} tasks are already queued or running; retry when one has finished`)
  }
}

/**
 * Runs tasks in FIFO order, one at a time.
 *
 * @example
 * ```ts
 * import { CommandQueue } from '@lockstep/patterns/behavioral/command-queue'
 *
 * const queue = new CommandQueue()
 * const steps: string[] = []
 * const task = (name: string) => async () => {
 *   steps.push(`${name} begins`)
 *   await Promise.resolve()
 *   steps.push(`${name} ends`)
 * }
 * await Promise.all([queue.run(task('a')), queue.run(task('b'))])
 * if (steps.join() !== 'a begins,a ends,b begins,b ends') throw new Error(steps.join())
 * ```
 */
export class CommandQueue {
  readonly #sizeMax: number
  #last: Promise<unknown> = Promise.resolve()
  #size = 0

  /** @param options.sizeMax how many tasks may wait or run; no bound by default. */
  constructor({ sizeMax = Number.POSITIVE_INFINITY }: { readonly sizeMax?: number } = {}) {
    this.#sizeMax = sizeMax
  }

  /** The number of queued and running tasks. */
  get size(): number {
    return this.#size
  }

  /** Runs a task after all earlier ones. Rejects as the task does, or with `QueueFull`. */
  run<R>(task: () => R | Promise<R>): Promise<R> {
    if (this.#size >= this.#sizeMax) return Promise.reject(new QueueFull(this.#sizeMax))
    this.#size += 1
    const ended = (): void => {
      this.#size -= 1
    }
    const result = this.#last.then(task)
    this.#last = result.then(ended, ended)
    return result
  }

  /** Resolves when all tasks so far have ended. Never rejects. */
  async idle(): Promise<void> {
    await this.#last
  }
}
