import { once } from 'node:events'
import type { Worker } from 'node:worker_threads'
import type { History, Milliseconds, Verdict } from '@lockstep/process'
import { messageOf } from '@lockstep/process/async'
import type { Lab } from '@lockstep/sim'
import { startWorker } from '../../server/start-worker.ts'
import type { Check } from './check.ts'
import type { CheckerJob, CheckerResult } from './checker-worker.ts'
import { undecided } from './undecided.ts'

export interface CheckerThreadOptions {
  readonly lab: Lab
  /** The file of a lab that is not an area. */
  readonly labFile?: string | undefined
}

/**
 * Runs a lab's checkers in a worker thread. A search can take many seconds, in which the run's own thread must go on
 * serving its clients, or their timeouts would become a part of the history.
 */
export class CheckerThread {
  readonly #options: CheckerThreadOptions
  readonly #ended = new AbortController()
  #worker: Worker | undefined
  /** How many events the worker has. */
  #sent = 0
  #busyMs = 0

  constructor(options: CheckerThreadOptions) {
    this.#options = options
    this.#worker = this.#start()
  }

  /** The time spent in checkers so far. Loading the lab is no part of it. */
  get busyMs(): Milliseconds {
    return this.#busyMs
  }

  /** Runs one checker at a time. `history` may only grow from call to call. Never rejects. */
  async run(
    history: History,
    index: number,
    check: Check,
    timeoutMs: Milliseconds = 30_000,
  ): Promise<Verdict | undefined> {
    const { lab } = this.#options
    const name = lab.judges[index]?.name ?? ''
    const timeout = AbortSignal.timeout(timeoutMs)
    try {
      this.#ended.signal.throwIfAborted()
      const worker = (this.#worker ??= this.#start())
      const job: CheckerJob = { added: history.slice(this.#sent), index, check }
      this.#sent = history.length
      worker.postMessage(job)
      const signal = AbortSignal.any([timeout, this.#ended.signal])
      const [{ verdict, tookMs }] = (await once(worker, 'message', { signal })) as [CheckerResult]
      this.#busyMs += tookMs
      return verdict
    } catch (error) {
      if (timeout.aborted) this.#busyMs += timeoutMs
      await this.#discard()
      return timeout.aborted
        ? undecided.gaveUp(name, timeoutMs)
        : undecided.failed(name, messageOf(error))
    }
  }

  async end(): Promise<void> {
    this.#ended.abort()
    await this.#discard()
  }

  #start(): Worker {
    const { lab, labFile = lab.name } = this.#options
    const worker = startWorker(new URL('./checker-worker.ts', import.meta.url), { lab: labFile })
    this.#sent = 0
    // A thread can also fail between two jobs. The next one then starts another.
    return worker.on('error', () => {
      if (this.#worker === worker) this.#worker = undefined
    })
  }

  async #discard(): Promise<void> {
    const worker = this.#worker
    this.#worker = undefined
    await worker?.terminate()
  }
}
