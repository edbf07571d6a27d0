import { Worker } from 'node:worker_threads'
import { programAt } from '../node/program.ts'
import type { SessionSettings } from '../session/worker-thread.ts'

const memoryMaxMb = 1024

/**
 * Starts the worker threads of sessions. One is always ahead, so a page need not wait until a new
 * thread has loaded the code of all areas.
 */
export class SessionWorkers {
  readonly #settings: SessionSettings
  #ahead: Worker | undefined
  #isEnded = false

  constructor(settings: SessionSettings) {
    this.#settings = settings
    this.#startAhead()
  }

  /** A worker that begins its session now. */
  take(): Worker {
    const worker = this.#ahead ?? this.#start()
    this.#ahead = undefined
    worker.ref()
    worker.postMessage('begin')
    setImmediate(() => this.#startAhead())
    return worker
  }

  /** Ends the worker that no page has taken. */
  async end(): Promise<void> {
    const worker = this.#ahead
    this.#ahead = undefined
    this.#isEnded = true
    await worker?.terminate()
  }

  #startAhead(): void {
    if (this.#isEnded || this.#ahead !== undefined) return
    const worker = this.#start()
    // It keeps no process alive, and the next page starts another one if it fails.
    worker.unref()
    const forget = (): void => {
      if (this.#ahead === worker) this.#ahead = undefined
    }
    worker.once('error', forget)
    worker.once('exit', forget)
    this.#ahead = worker
  }

  #start(): Worker {
    const { file, nodeArgs } = programAt(new URL('../session/worker-thread.ts', import.meta.url))
    return new Worker(file, {
      workerData: this.#settings,
      execArgv: nodeArgs,
      resourceLimits: { maxOldGenerationSizeMb: memoryMaxMb },
    })
  }
}
