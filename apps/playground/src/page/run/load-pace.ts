import type { NodeId, TraceKind } from '@lockstep/process'
import { personId } from '@lockstep/sim'
import { countUpTo } from './changes.ts'
import type { Trace } from './trace.ts'

/** The steady pace shows about this many messages per real second. */
const messagesPerSecond = 40
const steadySpeedMin = 1 / 50
/** The steady pace and the routine marks are those of this time after the first answer. */
const sampleUs = 1_000_000
/** A client that gets no answer for this long is waiting. */
const waitUsMin = 500_000
/** The real time in which a wait is crossed. */
const crossingUs = 2_500_000
/** The speed of an outage without an end. A higher one would use up the run while the user thinks. */
const outageSpeed = 1 / 2
/** The real time of one message delay at a rare event, and the number of delays for which that lasts. */
const slowFlightUs = 200_000
const slowDelays = 2
/** Before a rare event the speed falls by a factor of e in this real time. */
const brakingUs = 120_000

const faultKinds: ReadonlySet<TraceKind> = new Set<TraceKind>([
  'crash',
  'start',
  'pause',
  'resume',
  'cut',
  'mend',
])

/** The time between two answers to one client, in microseconds. */
interface Wait {
  readonly from: number
  readonly to: number
}

/**
 * The playback speed of a simulation under load. It is steady while the load is answered, and fast across a wait. It
 * slows down for the user's own operations, and for each kind of mark that a fault brings about, such as an election.
 */
export class LoadPace {
  /** In the order of their ends. */
  readonly #waits: Wait[] = []
  readonly #rareAt: number[] = []
  readonly #answeredAt = new Map<NodeId, number>()
  readonly #routineMarks = new Set<string>()
  readonly #marksSinceFault = new Set<string>()
  #firstAnswerAt: number | undefined
  #lastAnswerAt = 0
  #sampledMessages = 0

  /** Virtual time per real time while nothing special happens. */
  get steadySpeed(): number {
    const speed = (messagesPerSecond * sampleUs) / 1e6 / this.#sampledMessages
    return Math.min(1, Math.max(steadySpeedMin, speed))
  }

  record(trace: Trace, row: number): void {
    const [kind, at = 0, node = ''] = [trace.kind[row], trace.at[row], trace.node[row]]
    const isSampled = at < (this.#firstAnswerAt ?? -sampleUs) + sampleUs
    if (kind === 'send' && isSampled) this.#sampledMessages++
    else if (kind === 'mark') this.#onMark(trace.name[row] ?? '', at, isSampled)
    else if (node === personId && (kind === 'invoke' || kind === 'ok')) this.#rareAt.push(at)
    else if (kind === 'ok') this.#onAnswer(node, at)
    else if (kind !== undefined && faultKinds.has(kind)) this.#marksSinceFault.clear()
  }

  /** Virtual time per real time at a moment; `delay` is the typical message delay. */
  speedAt(at: number, delay: number): number {
    const next = countUpTo(this.#rareAt, at)
    const sinceRare = at - (this.#rareAt[next - 1] ?? Number.NEGATIVE_INFINITY)
    const untilRare = (this.#rareAt[next] ?? Number.POSITIVE_INFINITY) - at
    const away = Math.max(0, Math.min(untilRare, sinceRare - slowDelays * delay))
    return Math.min(this.#unbrakedSpeedAt(at), delay / slowFlightUs + away / brakingUs)
  }

  #unbrakedSpeedAt(at: number): number {
    const isOutage = at > this.#lastAnswerAt + this.steadySpeed * crossingUs
    let speed = Math.max(this.steadySpeed, isOutage ? outageSpeed : 0)
    for (const { from, to } of this.#waits)
      if (from <= at && at < to) speed = Math.max(speed, (to - from) / crossingUs)
    return speed
  }

  #onAnswer(client: NodeId, at: number): void {
    // The clients of an open loop take turns, so one that has had no turn yet has not been waiting.
    const from = this.#answeredAt.get(client) ?? this.#lastAnswerAt
    if (at - from >= waitUsMin) this.#waits.push({ from, to: at })
    this.#answeredAt.set(client, at)
    this.#firstAnswerAt ??= at
    this.#lastAnswerAt = at
  }

  #onMark(name: string, at: number, isSampled: boolean): void {
    if (isSampled) this.#routineMarks.add(name)
    if (this.#routineMarks.has(name) || this.#marksSinceFault.has(name)) return
    this.#marksSinceFault.add(name)
    this.#rareAt.push(at)
  }
}
