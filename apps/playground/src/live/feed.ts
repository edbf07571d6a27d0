import type { Exchange } from '@lockstep/cluster'
import { type ClusterEmulation, emulationOf } from '@lockstep/cluster/internal'
import type { HostEvent } from '@lockstep/host'
import { type Fact, type NodeId, type TraceEvent } from '@lockstep/process'
import type { Lab } from '@lockstep/sim'
import { RowsBuilder } from '@lockstep/sim/internal'
import type { Send } from '../session/run.ts'
import { LostMessages } from './lost-messages.ts'
import { LiveTrace } from './trace.ts'

/** How long the trace waits for a send event that is reported late. */
const sendTimeoutMs = 3_000
/** The newest events are kept, in case a page asks for their messages. */
const eventsMax = 50_000

/** A sentence of the event list about the scenario or a person. */
interface Note {
  readonly text: string
  readonly fact: Fact
}

/** Turns the reports of a live cluster's processes and clients into the rows that pages get. */
export class LiveFeed {
  /** Microseconds since 1970. */
  readonly startedAt: number
  /** Sends a message to every page of the run. */
  readonly send: Send
  /** How often each coverage mark was reached. */
  readonly marks: Map<string, number> = new Map()
  /** The row in which each was reached last. */
  readonly latestMarks: Map<string, TraceEvent> = new Map()
  /** Called with every row, in order. */
  readonly observers: ((event: TraceEvent) => void)[] = []
  readonly #clock: () => number
  readonly #rows: RowsBuilder
  readonly #trace: LiveTrace
  readonly #events = new Map<number, TraceEvent>()
  readonly #lost: LostMessages
  readonly #killedAt = new Map<NodeId, number>()

  /** `clock` is the run's, in microseconds since 1970. */
  constructor(lab: Lab, send: Send, clock: () => number, emulation?: ClusterEmulation) {
    this.#clock = clock
    this.startedAt = clock()
    this.#lost = new LostMessages((from, to) =>
      emulation === undefined ? 0 : 1000 * emulationOf(to, emulation).link(from).delayMs,
    )
    this.send = send
    this.#rows = new RowsBuilder(lab.views, 0, lab.form)
    this.#trace = new LiveTrace(this.startedAt, (event) => this.#onRow(event))
  }

  /** The number of rows so far. */
  get length(): number {
    return this.#trace.length
  }

  /** Microseconds since the run began. */
  now(): number {
    return this.#clock() - this.startedAt
  }

  /** The event of a row, unless it is too old. */
  event(row: number): TraceEvent | undefined {
    return this.#events.get(row)
  }

  /** Records an event that happens now, in the supervisor or in one of its clients. */
  record(event: Partial<TraceEvent> & Pick<TraceEvent, 'kind' | 'node'>): void {
    const whole = { at: this.#clock(), peer: undefined, name: '', value: 0, ...event }
    this.#trace.add(`${event.node} here`, [{ ...whole, row: -1, cause: -1 }])
  }

  /** Records a message that a client sent, received or could not send. */
  exchange(id: NodeId, { kind, peer, name, number, reason, data }: Exchange): void {
    const fields = kind === 'drop' ? { value: reason, data: number } : { value: number, data }
    this.record({ kind, node: id, peer, name, ...fields })
  }

  /** Adds a sentence to the event list. It gets a mark of its own, because an idle cluster has no next row. */
  note(note: Note): void {
    this.record({ kind: 'mark', node: undefined, data: note })
  }

  began(id: NodeId, incarnation: number): void {
    this.#trace.began(id)
    this.#killedAt.delete(id)
    this.record({ kind: 'start', node: id, value: incarnation })
  }

  /** Called when a process is killed. Its peers notice that before its exit is reported. */
  killed(id: NodeId): void {
    this.#killedAt.set(id, this.#clock())
  }

  ended(id: NodeId, isOrderly: boolean): void {
    this.#trace.ended(id)
    const at = this.#killedAt.get(id) ?? this.#clock()
    this.record({ at, kind: 'crash', node: id, name: isOrderly ? 'stopped' : '' })
  }

  /** Takes the events of a process. */
  report(id: NodeId, events: readonly HostEvent[]): void {
    this.#trace.add(id, events.filter(isOfProcess))
  }

  /** Sends the rows from before an instant, in microseconds since 1970. Returns the instant that they reach. */
  flush(until: number): number {
    const flushed = this.#trace.flush(until, this.#clock() - sendTimeoutMs * 1000)
    for (const lost of this.#lost.take(flushed - this.startedAt)) this.#trace.lose(lost, flushed)
    if (this.#rows.length > 0) this.send({ type: 'rows', rows: this.#rows.take() })
    return flushed
  }

  #onRow(event: TraceEvent): void {
    const note = noteOf(event)
    this.#rows.add(event, note)
    if (event.kind === 'mark' && note === undefined) {
      this.marks.set(event.name, (this.marks.get(event.name) ?? 0) + 1)
      this.latestMarks.set(event.name, event)
    }
    for (const observe of this.observers) observe(event)
    this.#lost.observe(event)
    this.#events.set(event.row, event)
    this.#events.delete(event.row - eventsMax)
  }
}

/** Only the marks of notes have no node. */
export function noteOf({ kind, node, data }: TraceEvent): Note | undefined {
  return kind === 'mark' && node === undefined ? (data as Note) : undefined
}

/** The rows of links come from `LiveLinks`, and that of a start from `began`. */
function isOfProcess({ kind }: HostEvent): boolean {
  return !['cut', 'mend', 'slow', 'lose', 'start'].includes(kind)
}
