import type { NodeId, TraceEvent, TraceKind } from '@lockstep/process'

/** An event waiting to be merged. Times are microseconds since 1970. */
export interface LiveEvent {
  readonly at: number
  readonly kind: TraceKind
  readonly node: NodeId | undefined
  readonly peer: NodeId | undefined
  readonly name: string
  readonly value: number
  /** Its row number within its source. `cause` refers to it; -1 if there is none. */
  readonly row: number
  readonly cause: number
  readonly data?: unknown
}

interface Source {
  readonly id: NodeId
  readonly waiting: LiveEvent[]
  /** Maps the source's row numbers to those of the merged trace. */
  readonly rows: Map<number, number>
}

/** How many rows are remembered, so that later events can refer to them. */
const rememberedMax = 50_000

/**
 * Merges the reports of several processes into one trace, in one order and with causes across processes.
 *
 * Each source reports in order and a little late, so events wait until every source has had time to report.
 * The clocks of processes on one machine usually differ by less than a message delay, but not always. So a
 * delivery waits for its send event, whatever the clocks say, and time never goes back.
 */
export class LiveTrace {
  readonly #startedAt: number
  readonly #emit: (event: TraceEvent) => void
  readonly #sources = new Map<NodeId, Source>()
  /** The rows of messages in flight, by sender, receiver and number. */
  readonly #sent = new Map<string, number>()
  /** The source of each send event that is not in the trace yet. */
  readonly #unsent = new Map<string, Source>()
  readonly #reporting = new Set<NodeId>()
  /** Sources whose next event waits for a send event from another source. */
  readonly #held = new Set<Source>()
  #lastAt = 0
  #length = 0

  constructor(startedAt: number, emit: (event: TraceEvent) => void) {
    this.#startedAt = startedAt
    this.#emit = emit
  }

  get length(): number {
    return this.#length
  }

  /** Takes events of a source, in the order of the source. */
  add(id: NodeId, events: readonly LiveEvent[]): void {
    const source = this.#source(id)
    for (const event of events) {
      source.waiting.push(event)
      if (event.kind === 'send') this.#unsent.set(messageKey(event), source)
    }
  }

  /** Called when a process begins. Its rows and message numbers count from 0 again. */
  began(id: NodeId): void {
    this.#source(id).rows.clear()
    this.#reporting.add(id)
  }

  /** Called when a process has ended. Anything that it has not reported is lost. */
  ended(id: NodeId): void {
    this.#reporting.delete(id)
  }

  /**
   * Moves all events before an instant into the trace (microseconds since 1970). A delivery from after
   * `waitFrom` waits for its send event, and so does everything later. Returns the instant that the trace reaches.
   */
  flush(until: number, waitFrom: number = until): number {
    for (;;) {
      const next = this.#earliest(until)
      const head = next?.waiting[0]
      if (next === undefined || head === undefined) return until
      if (head.at >= waitFrom && this.#isEarly(head)) return head.at
      this.#take(next)
    }
  }

  /** Whether this is the delivery of a message whose sender has yet to report the send event. */
  #isEarly(event: LiveEvent): boolean {
    const { kind, peer } = event
    if (kind !== 'deliver' || peer === undefined || !this.#reporting.has(peer)) return false
    const key = messageKey(event)
    return !this.#sent.has(key) && !this.#unsent.has(key)
  }

  #earliest(until: number): Source | undefined {
    let earliest: Source | undefined
    let at = until
    for (const source of this.#sources.values()) {
      const head = source.waiting[0]
      if (head === undefined || head.at >= at) continue
      at = head.at
      earliest = source
    }
    return earliest
  }

  /** Moves the next event of a source into the trace. A delivery or drop is preceded by its send event. */
  #take(source: Source): void {
    const head = source.waiting[0]
    if (head === undefined) return
    const key = endsMessage(head) ? messageKey(head) : undefined
    const sender = key === undefined ? undefined : this.#unsent.get(key)
    if (key !== undefined && sender !== undefined && sender !== source && !this.#held.has(sender)) {
      this.#held.add(source)
      while (this.#unsent.has(key) && sender.waiting.length > 0) this.#take(sender)
      this.#held.delete(source)
    }
    source.waiting.shift()
    // A sender that gave up on a message cannot know whether it arrived.
    if (head.kind === 'drop' && key !== undefined && !this.#sent.has(key)) return
    this.#append(source, head)
  }

  #append(source: Source, event: LiveEvent): void {
    const row = this.#length++
    this.#lastAt = Math.max(this.#lastAt, event.at - this.#startedAt)
    const key = messageKey(event)
    let cause = source.rows.get(event.cause) ?? -1
    if (event.kind === 'send') {
      this.#unsent.delete(key)
      remember(this.#sent, key, row)
    } else if (endsMessage(event)) {
      cause = this.#sent.get(key) ?? -1
      // A client reports its timeout as a drop, but a slow node may still get the request.
      if (event.kind === 'deliver' || this.#reporting.has(source.id)) this.#sent.delete(key)
    }
    if (event.row >= 0) remember(source.rows, event.row, row)
    const { kind, node, peer, name, value, data } = event
    this.#emit({
      row,
      at: this.#lastAt,
      step: row,
      kind,
      node,
      peer,
      cause,
      name,
      value: kind === 'arm' ? Math.max(0, value - this.#startedAt) : value,
      ...(data === undefined ? {} : { data }),
    })
  }

  #source(id: NodeId): Source {
    let source = this.#sources.get(id)
    if (source === undefined) {
      source = { id, waiting: [], rows: new Map() }
      this.#sources.set(id, source)
    }
    return source
  }
}

function endsMessage({ kind }: LiveEvent): boolean {
  return kind === 'deliver' || kind === 'drop'
}

/** Identifies a message by sender, receiver and sequence number. A drop carries that number as its data. */
function messageKey({ kind, node, peer, value, data }: LiveEvent): string {
  if (kind === 'deliver') return `${peer}>${node}#${value}`
  return `${node}>${peer}#${kind === 'drop' ? String(data) : value}`
}

function remember<Key>(rows: Map<Key, number>, key: Key, row: number): void {
  rows.set(key, row)
  if (rows.size <= rememberedMax) return
  for (const oldest of rows.keys()) {
    rows.delete(oldest)
    return
  }
}
