import type { Milliseconds, Verdict } from '@lockstep/process'
import { type Execution, execute, type Lab } from '@lockstep/sim'
import type { Json } from '../protocol/json.ts'
import { labOf } from '../run/lab.ts'
import { outputTimer } from '../run/node-process.ts'
import { setupMs } from '../run/scenario.ts'
import type { TestState } from '../run/test-state.ts'
import type { Operation } from '../workloads/calls.ts'
import { LoadMonitor } from './load-monitor.ts'
import { Programs, type ProgramsOptions } from './programs.ts'

/** The runner wakes at least this often, to measure its lag and to notice timeouts and aborts. */
const sleepMaxMs = 50
const printedLengthMax = 400_000_000

/** A simulation whose virtual time follows the wall clock, with OS processes as its nodes. */
export class PacedRun {
  readonly lab: Lab<object, Operation, Json>
  readonly execution: Execution<object, Operation, Json>
  readonly monitor: LoadMonitor = new LoadMonitor()
  readonly #state: TestState
  readonly #programs: Programs
  /** The wall clock at the end of the setup. */
  #readyAtMs: Milliseconds | undefined
  #wake: (() => void) | undefined

  constructor(state: TestState, options: Omit<ProgramsOptions, 'onOutput'>) {
    this.#state = state
    this.#programs = new Programs(state, { ...options, onOutput: () => this.#wake?.() })
    this.lab = labOf(state, (context) => this.#programs.start(context))
    const keeping = { rows: 'all', hash: 'none' } as const
    this.execution = execute(this.lab, this.lab.scenario, { keeping })
  }

  /**
   * Runs to the end, and kills the programs. Resolves with a verdict if the run had to be abandoned.
   *
   * @throws `ProgramError`, or the reason of the signal.
   */
  async complete(signal: AbortSignal | undefined): Promise<Verdict | undefined> {
    const programs = this.#programs
    try {
      for (let dueMs = 0; ; dueMs = await this.#sleep()) {
        signal?.throwIfAborted()
        const hasEnded = await this.#catchUp()
        if (this.#readyAtMs !== undefined) this.monitor.observe(this.#nowMs(), dueMs)
        if (this.#state.programError !== undefined) throw this.#state.programError
        if (hasEnded) return undefined
        if (programs.printedLength > printedLengthMax) {
          const text = `Unknown: the run was ended, because the nodes had printed more than ${printedLengthMax / 1e6} MB`
          return { is: 'unknown', by: 'limit', text }
        }
        const overdue = programs.overdue()
        if (overdue !== undefined) throw await overdue
        if (this.#readyAtMs === undefined && programs.areReady) this.#readyAtMs = performance.now()
      }
    } finally {
      await programs.close()
    }
  }

  /** Virtual time is paused until all programs are ready. */
  #nowMs(): Milliseconds {
    return this.#readyAtMs === undefined ? 0 : setupMs + performance.now() - this.#readyAtMs
  }

  /** Handles all that is due, and then the programs' output. Resolves with whether the run has ended. */
  async #catchUp(): Promise<boolean> {
    const { execution } = this
    const programs = this.#programs
    const untilMs = this.#nowMs()
    for (const id of programs.withOutput) execution.interrupt(id, outputTimer, untilMs)
    const hasEnded = await execution.advance({ untilMs })
    if (this.#state.settings.nemesis.includes('kill')) {
      for (const { id, state } of execution.states()) if (state === 'down') programs.kill(id)
    }
    programs.flush()
    return hasEnded
  }

  /** Waits for the next event or output. Resolves with the virtual time at which the runner should have resumed. */
  async #sleep(): Promise<Milliseconds> {
    const nowMs = this.#nowMs()
    const nextMs = this.#readyAtMs === undefined ? Infinity : (this.execution.nextAt ?? 0) / 1_000
    const isIdle = this.#programs.withOutput.length === 0
    const waitMs = isIdle ? Math.max(0, Math.min(sleepMaxMs, nextMs - nowMs)) : 0
    if (waitMs > 0) {
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, Math.ceil(waitMs))
        this.#wake = () => {
          this.#wake = undefined
          clearTimeout(timer)
          resolve()
        }
      })
    }
    // The other pipes that are ready are read first, so one round handles them all.
    await new Promise((resolve) => setImmediate(resolve))
    return Math.min(nowMs + waitMs, this.#nowMs())
  }
}
