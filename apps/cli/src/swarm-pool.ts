import { Worker } from 'node:worker_threads'
import { programAt } from '@lockstep/playground/node'
import { emptySwarm, mergeSwarms, type Scenario, type SwarmReport } from '@lockstep/sim'
import type {
  TaskExecutor,
  Example,
  RangeReport,
  RangeTask,
  ShrinkTask,
  Task,
} from './swarm-task.ts'

/** The lab and scenario that a pool's threads run. */
export interface SwarmTarget {
  /** The name or the file of the lab. */
  readonly source: string
  readonly scenario: Scenario
}

interface PendingTask {
  readonly task: Task
  resolve(response: unknown): void
  reject(error: unknown): void
}

/** A thread pool for swarm tasks. A thread that dies fails its task and is replaced. */
export class SwarmPool implements TaskExecutor {
  readonly #target: SwarmTarget
  readonly #waiting: PendingTask[] = []
  /** Each thread with its current task. */
  readonly #threads = new Map<Worker, PendingTask | undefined>()
  #threadsMax: number

  constructor({ source, scenario }: SwarmTarget, threads: number) {
    this.#target = { source, scenario }
    this.#threadsMax = threads
  }

  range(task: RangeTask): Promise<RangeReport> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ task, resolve, reject })
      this.#assign()
    })
  }

  shrink(task: ShrinkTask): Promise<Example | null> {
    return new Promise((resolve, reject) => {
      this.#waiting.unshift({ task, resolve, reject })
      this.#assign()
    })
  }

  /** Terminates all threads. Pending tasks never settle. */
  async close(): Promise<void> {
    const threads = [...this.#threads.keys()]
    this.#threads.clear()
    this.#threadsMax = 0
    await Promise.all(threads.map((thread) => thread.terminate()))
  }

  #assign(): void {
    const [idle] = [...this.#threads].find(([, pending]) => pending === undefined) ?? []
    if (idle === undefined && this.#threads.size >= this.#threadsMax) return
    const pending = this.#waiting.shift()
    if (pending === undefined) return
    const thread = idle ?? this.#start()
    this.#threads.set(thread, pending)
    thread.postMessage(pending.task)
  }

  #start(): Worker {
    const { file, nodeArgs } = programAt(new URL('./swarm-worker.ts', import.meta.url))
    const thread = new Worker(file, { workerData: this.#target, execArgv: nodeArgs })
    const died = (error: unknown): void => {
      this.#threads.get(thread)?.reject(error)
      this.#threads.delete(thread)
      this.#assign()
    }
    thread.on('error', died)
    thread.on('exit', (code) => died(new Error(`the lab ended its thread with exit code ${code}`)))
    thread.on('message', (response) => {
      const pending = this.#threads.get(thread)
      if (pending === undefined) return
      pending.resolve(response)
      this.#threads.set(thread, undefined)
      this.#assign()
    })
    return thread
  }
}

/** Consecutive seeds, and how they are divided. */
interface Seeds extends Omit<RangeTask, 'type'> {
  readonly rangeRuns: number
  /** How many ranges may be in flight or wait for an earlier one. */
  readonly rangesAhead: number
}

/** Submits seed ranges to an executor, and yields their reports in seed order. */
export async function* rangesInOrder(
  executor: TaskExecutor,
  { firstSeed, runs, guided, goesOn, rangeRuns, rangesAhead }: Seeds,
): AsyncGenerator<RangeReport> {
  const ahead: Promise<RangeReport>[] = []
  for (let submitted = 0; ; ) {
    for (; submitted < runs && ahead.length < rangesAhead; submitted += rangeRuns) {
      const seeds = {
        firstSeed: firstSeed + submitted,
        runs: Math.min(rangeRuns, runs - submitted),
      }
      const response = executor.range({ type: 'range', ...seeds, guided, goesOn })
      // An error is rethrown when its range is yielded.
      response.catch(() => {})
      ahead.push(response)
    }
    const next = ahead.shift()
    if (next === undefined) return
    yield next
  }
}

interface PoolOptions extends SwarmTarget {
  readonly firstSeed: number
  readonly runs: number
  readonly workers: number
  /** Called with the number of runs that are done. */
  readonly onProgress: (runs: number) => void
}

/**
 * Runs a scenario under consecutive seeds in a pool of threads. The report is the same for any number
 * of threads: that of one thread that stops at the first violation.
 */
export async function swarmInPool(options: PoolOptions): Promise<SwarmReport> {
  const { firstSeed, runs, workers, onProgress } = options
  const pool = new SwarmPool(options, workers)
  const seeds = { firstSeed, runs, guided: false, goesOn: false }
  const ranges = rangesInOrder(pool, { ...seeds, rangeRuns: 8, rangesAhead: 16 * workers })
  let all = emptySwarm
  try {
    for await (const { report } of ranges) {
      all = mergeSwarms(all, report)
      onProgress(all.runs)
      if (all.violation !== undefined) break
    }
    return all
  } finally {
    await pool.close()
  }
}
