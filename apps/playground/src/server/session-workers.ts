import type { Worker } from 'node:worker_threads'
import type { SessionSettings } from '../session/worker-thread.ts'
import { startWorker } from '../node/start-worker.ts'

/** Starts the sessions' worker threads. One spare is kept warm, so a page need not wait for all areas to load. */
export class SessionWorkers {
  readonly #settings: SessionSettings
  #spare: Worker | undefined
  #isEnded = false

  constructor(settings: SessionSettings) {
    this.#settings = settings
    this.#startSpare()
  }

  /** Takes a worker and starts its session. */
  take(): Worker {
    const worker = this.#spare ?? this.#start()
    this.#spare = undefined
    worker.ref()
    worker.postMessage('begin')
    setImmediate(() => this.#startSpare())
    return worker
  }

  /** Terminates the spare worker. */
  async end(): Promise<void> {
    const worker = this.#spare
    this.#spare = undefined
    this.#isEnded = true
    await worker?.terminate()
  }

  #startSpare(): void {
    if (this.#isEnded || this.#spare !== undefined) return
    const worker = this.#start()
    // It keeps no process alive, and the next page starts another one if it fails.
    worker.unref()
    const forget = (): void => {
      if (this.#spare === worker) this.#spare = undefined
    }
    worker.once('error', forget)
    worker.once('exit', forget)
    this.#spare = worker
  }

  #start(): Worker {
    return startWorker(new URL('../session/worker-thread.ts', import.meta.url), this.#settings)
  }
}
