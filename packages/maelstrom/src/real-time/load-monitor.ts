import { cpus } from 'node:os'
import type { Milliseconds } from '@lockstep/process'
import type { Overload } from '../run/verdict.ts'

/** Programs time out after a few hundred milliseconds, so a longer lag changes their behaviour. */
const lagMaxMs = 250
const stallMs = 1_000
const sampleMs = 500
/** A sample counts as saturated if the CPUs were idle for less than this fraction. */
const idleShareMin = 0.05
const saturatedShareMax = 0.25

/** Cumulative CPU times, summed over all cores. */
export interface CpuTimes {
  readonly idle: number
  readonly all: number
}

/** Finds out whether the machine kept up with a run. The runner mostly sleeps, so it can be on time while nodes starve. */
export class LoadMonitor {
  /** The runner's maximum delay in handling an event. */
  lagMs: Milliseconds = 0
  readonly #read: () => CpuTimes
  #last: { readonly atMs: Milliseconds; readonly times: CpuTimes } | undefined
  #sampledMs = 0
  #saturatedMs = 0

  constructor(read: () => CpuTimes = cpuTimes) {
    this.#read = read
  }

  /** At `nowMs` the runner has finished the work that was due at `dueMs`. */
  observe(nowMs: Milliseconds, dueMs: Milliseconds): void {
    this.lagMs = Math.max(this.lagMs, nowMs - dueMs)
    const last = this.#last
    if (last !== undefined && nowMs - last.atMs < sampleMs) return
    const times = this.#read()
    this.#last = { atMs: nowMs, times }
    if (last === undefined) return
    this.#sampledMs += nowMs - last.atMs
    const [idle, all] = [times.idle - last.times.idle, times.all - last.times.all]
    if (idle < idleShareMin * all) this.#saturatedMs += nowMs - last.atMs
  }

  get overload(): Overload | undefined {
    const { lagMs } = this
    if (lagMs > lagMaxMs) {
      return { isStalled: lagMs > stallMs, text: `the runner fell ${Math.round(lagMs)} ms behind` }
    }
    if (this.#saturatedMs <= saturatedShareMax * this.#sampledMs) return undefined
    const percent = Math.round((100 * this.#saturatedMs) / this.#sampledMs)
    return { isStalled: false, text: `all processors were busy for ${percent}% of the run` }
  }
}

function cpuTimes(): CpuTimes {
  let [idle, all] = [0, 0]
  for (const { times } of cpus()) {
    idle += times.idle
    all += times.idle + times.user + times.nice + times.sys + times.irq
  }
  return { idle, all }
}
