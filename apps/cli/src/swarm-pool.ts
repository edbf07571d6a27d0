import { Worker } from 'node:worker_threads'
import { programAt } from '@lockstep/playground/node'
import { emptySwarm, mergeSwarms, type Scenario, type SwarmReport } from '@lockstep/sim'
import type { Crew, Example, RangeReport, RangeTask, ShrinkTask, Task } from './swarm-task.ts'

/** What the threads of a pool run. */
export interface Subject {
  /** The name or the file of the lab. */
  readonly source: string
  readonly scenario: Scenario
}

interface Order {
  readonly task: Task
  resolve(answer: unknown): void
  reject(error: unknown): void
}

/** Threads that carry out tasks. A thread that dies fails its task, and another thread takes its place. */
export class SwarmPool implements Crew {
  readonly #subject: Subject
  readonly #waiting: Order[] = []
  /** Each thread with the order that it works on. */
  readonly #threads = new Map<Worker, Order | undefined>()
  #threadsMax: number

  constructor({ source, scenario }: Subject, threads: number) {
    this.#subject = { source, scenario }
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

  /** Ends all threads. Open tasks get no answer. */
  async close(): Promise<void> {
    const threads = [...this.#threads.keys()]
    this.#threads.clear()
    this.#threadsMax = 0
    await Promise.all(threads.map((thread) => thread.terminate()))
  }

  #assign(): void {
    const [idle] = [...this.#threads].find(([, order]) => order === undefined) ?? []
    if (idle === undefined && this.#threads.size >= this.#threadsMax) return
    const order = this.#waiting.shift()
    if (order === undefined) return
    const thread = idle ?? this.#start()
    this.#threads.set(thread, order)
    thread.postMessage(order.task)
  }

  #start(): Worker {
    const { file, nodeArgs } = programAt(new URL('./swarm-worker.ts', import.meta.url))
    const thread = new Worker(file, { workerData: this.#subject, execArgv: nodeArgs })
    const died = (error: unknown): void => {
      this.#threads.get(thread)?.reject(error)
      this.#threads.delete(thread)
      this.#assign()
    }
    thread.on('error', died)
    thread.on('exit', (code) => died(new Error(`the lab ended its thread with exit code ${code}`)))
    thread.on('message', (answer) => {
      const order = this.#threads.get(thread)
      if (order === undefined) return
      order.resolve(answer)
      this.#threads.set(thread, undefined)
      this.#assign()
    })
    return thread
  }
}

/** Consecutive seeds, and how they are divided. */
interface Seeds extends Omit<RangeTask, 'type'> {
  readonly rangeRuns: number
  /** How many ranges may be under way or wait for an earlier one. */
  readonly rangesAhead: number
}

/** Gives ranges to a crew, and yields their reports in the order of the seeds, whichever ends first. */
export async function* rangesInOrder(
  crew: Crew,
  { firstSeed, runs, guided, goesOn, rangeRuns, rangesAhead }: Seeds,
): AsyncGenerator<RangeReport> {
  const ahead: Promise<RangeReport>[] = []
  for (let given = 0; ; ) {
    for (; given < runs && ahead.length < rangesAhead; given += rangeRuns) {
      const seeds = { firstSeed: firstSeed + given, runs: Math.min(rangeRuns, runs - given) }
      const answer = crew.range({ type: 'range', ...seeds, guided, goesOn })
      // An error is thrown when its range has its turn.
      answer.catch(() => {})
      ahead.push(answer)
    }
    const next = ahead.shift()
    if (next === undefined) return
    yield next
  }
}

interface PoolOptions extends Subject {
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
