import type { TraceKind } from '@lockstep/process'
import { countUpTo } from './changes.ts'
import type { Trace } from './trace.ts'

/** The on-screen duration of a typical message near a new kind of event. */
const flightUs = 1_300_000
/** The speedup during idle periods. */
const idleSpeedup = 40
/** Each repetition of an event doubles the speed, up to this factor. */
const repeatSpeedupMax = 16
/** The extent of the slowdown around an event, in typical message delays. */
const slowRadius = 1.5
/** How many events before and after a moment are looked at. */
const neighbours = 3

const notableKinds: ReadonlySet<TraceKind> = new Set<TraceKind>([
  'mark',
  'append',
  'crash',
  'pause',
  'resume',
  'cut',
  'invoke',
  'ok',
  'violation',
])

/** Adaptive playback speed: slow around events, faster when they repeat, and fastest when idle. */
export class Pace {
  readonly #at: number[] = []
  readonly #speedups: number[] = []
  readonly #seen: Map<string, number> = new Map()

  record(trace: Trace, row: number): void {
    const kind = trace.kind[row]
    if (kind === undefined || !notableKinds.has(kind)) return
    const key = `${kind} ${trace.name[row]}`
    const times = (this.#seen.get(key) ?? 0) + 1
    this.#seen.set(key, times)
    this.#at.push(trace.at[row] ?? 0)
    this.#speedups.push(Math.min(repeatSpeedupMax, 2 ** (times - 1)))
  }

  /** Virtual time per real time at a moment; `delay` is the typical message delay. */
  speedAt(at: number, delay: number): number {
    const slow = delay / flightUs
    const next = countUpTo(this.#at, at)
    let times = idleSpeedup
    for (let i = Math.max(0, next - neighbours); i < next + neighbours; i++) {
      const event = this.#at[i]
      if (event === undefined) break
      const away = Math.max(0, Math.abs(event - at) / delay - slowRadius)
      times = Math.min(times, (this.#speedups[i] ?? 1) * 4 ** away)
    }
    return Math.min(1, slow * times)
  }
}
