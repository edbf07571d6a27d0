import { createHash } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Queue } from 'bullmq'
import type {
  TaskExecutor,
  Example,
  RangeReport,
  RangeTask,
  ShrinkTask,
  Task,
} from '../swarm-task.ts'
import type { NoticeBoard } from './board.ts'
import { type Notice, rangeSchema, read, shrunkSchema } from './records.ts'
import { permanentErrorOf, throttledNotes } from './redis-errors.ts'

const pollMs = 250
/** A task that throws gets this many attempts. The death of a worker does not count as one. */
const attempts = 3

interface PendingJob {
  readonly task: Task
  readonly resolve: (result: unknown) => void
  readonly reject: (error: Error) => void
  isAdded: boolean
}

/**
 * Runs tasks on remote workers through a BullMQ queue.
 *
 * A job's id is derived from its task, so adding a job is idempotent. Redis may lose jobs or bring old ones
 * back: lost jobs are added again, and unexpected results are dropped.
 */
export class QueueExecutor implements TaskExecutor {
  readonly #board: NoticeBoard
  readonly #notice: Notice
  readonly #queue: Queue<unknown, unknown>
  readonly #pending = new Map<string, PendingJob>()

  constructor(board: NoticeBoard, notice: Notice) {
    this.#board = board
    this.#notice = notice
    this.#queue = board.queueOf(notice)
  }

  async range(task: RangeTask): Promise<RangeReport> {
    const what = `The report on the range from seed ${task.firstSeed}`
    const result = read(rangeSchema, await this.#submit(`range-${task.firstSeed}`, task), what)
    if (result.report.runs === task.runs) return result
    throw new Error(`${what} has ${result.report.runs} runs instead of ${task.runs}.`)
  }

  async shrink(task: ShrinkTask): Promise<Example | null> {
    const id = `shrink-${createHash('sha256').update(task.link).digest('hex')}`
    return read(shrunkSchema, await this.#submit(id, task), 'A shrunk failure')
  }

  /**
   * Exchanges tasks and results with Redis, until the signal aborts or the campaign is ended there. Throws a
   * `UsageError` for a permanent Redis error.
   */
  async serve(signal: AbortSignal): Promise<void> {
    const logThrottled = throttledNotes()
    while (!signal.aborted) {
      const posted = await this.#board.read()
      if (posted === undefined) await this.#board.post(this.#notice)
      else if (posted.hasEnded || posted.id !== this.#notice.id) break
      try {
        await this.#collect()
        await this.#add()
      } catch (error) {
        const refusal = permanentErrorOf(error)
        if (refusal !== undefined) throw refusal
        // The client repeats single commands after a lost connection, but not the rest of a batch.
        logThrottled(`Redis did not take all commands (${String(error)}). Trying again.`)
      }
      await sleep(pollMs)
    }
    await this.#queue.close()
  }

  #submit(id: string, task: Task): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.#pending.set(id, { task, resolve, reject, isAdded: false })
    })
  }

  async #collect(): Promise<void> {
    for (const state of ['completed', 'failed'] as const) {
      // A job that is removed during the call leaves a gap in the list.
      const jobs = (await this.#queue.getJobs(state)).filter(Boolean)
      for (const { id = '', returnvalue, failedReason } of jobs) {
        const pending = this.#pending.get(id)
        this.#pending.delete(id)
        if (state === 'completed') pending?.resolve(returnvalue)
        else pending?.reject(new Error(`The job ${id} failed: ${failedReason}`))
      }
      await Promise.all(jobs.map(({ id = '' }) => this.#queue.remove(id)))
    }
  }

  async #add(): Promise<void> {
    const jobCount = await this.#queue.getJobCountByTypes(
      'waiting',
      'active',
      'completed',
      'failed',
    )
    const pending = [...this.#pending]
    const fresh = pending.filter(([, { isAdded }]) => !isAdded)
    const missing = jobCount < pending.length - fresh.length ? pending : fresh
    if (missing.length === 0) return
    for (const [, job] of fresh) job.isAdded = true
    await this.#queue.addBulk(
      missing.map(([jobId, { task }]) => ({
        name: task.type,
        data: task,
        opts: { jobId, attempts, lifo: task.type === 'shrink' },
      })),
    )
  }
}
