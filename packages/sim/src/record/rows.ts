import type { Fact, NodeId, TraceEvent, TraceKind } from '@lockstep/process'
import type { Form } from '../lab/form.ts'
import type { RequestSpan } from '../lab/group.ts'
import type { Glyph, Views } from '../lab/views.ts'

/**
 * Rows of a trace as columns. All arrays have the same length, and row `from + i` is at position
 * `i`.
 */
export interface Rows {
  readonly from: number
  /** Microseconds since the run began. */
  readonly at: readonly number[]
  readonly step: readonly number[]
  readonly kind: readonly TraceKind[]
  /** Index into `ids`, or -1. */
  readonly node: readonly number[]
  readonly peer: readonly number[]
  readonly cause: readonly number[]
  /** Index into `names`. The name of an `ok` row is `rejected`, or a quick refusal such as 'sold out', or empty. */
  readonly name: readonly number[]
  readonly value: readonly number[]
  readonly ids: readonly NodeId[]
  readonly names: readonly string[]
  /** The glyphs of `send` and `duplicate` rows. */
  readonly glyphs: readonly (readonly [row: number, glyph: Glyph])[]
  /** Sentences for the event list, each with its fact if the lab reports facts. */
  readonly sentences: readonly (readonly [row: number, sentence: string, fact?: Fact])[]
  /** The parts of requests that begin, go on or end with these rows. */
  readonly requestSpans?: readonly (RequestSpan & { readonly row: number })[]
}

/** The most rows that one `Rows` should hold. */
export const rowsPerChunk = 8_192

const messageKinds: ReadonlySet<TraceKind> = new Set(['send', 'duplicate'])

/** Collects rows of a trace one by one, and hands them to the page as columns. */
export class RowsBuilder {
  readonly #views: Views<unknown, unknown>
  readonly #form: Form | undefined
  readonly #ids = new Interner<NodeId>()
  #names = new Interner<string>()
  #rows: Columns

  /** `from` is the number of the first row that will be added. */
  constructor(views: Views<unknown, unknown>, from: number, form?: Form) {
    this.#views = views
    this.#form = form
    this.#rows = columns(from)
  }

  get length(): number {
    return this.#rows.at.length
  }

  /** `note` is the sentence of a row that the lab does not know. */
  add(event: TraceEvent, note?: { readonly text: string; readonly fact: Fact }): void {
    const rows = this.#rows
    const name = event.kind === 'ok' ? refusalIn(event.data, this.#form) : event.name
    rows.at.push(event.at)
    rows.step.push(event.step)
    rows.kind.push(event.kind)
    rows.node.push(event.node === undefined ? -1 : this.#ids.of(event.node))
    rows.peer.push(event.peer === undefined ? -1 : this.#ids.of(event.peer))
    rows.cause.push(event.cause)
    rows.name.push(this.#names.of(name))
    rows.value.push(event.value)
    if (note !== undefined) return void rows.sentences.push([event.row, note.text, note.fact])
    if (messageKinds.has(event.kind) && isMessage(event.data)) {
      rows.glyphs.push([event.row, this.#views.glyph(event.data, event)])
    }
    const span = this.#views.requestSpan?.(event)
    if (span !== undefined) (rows.requestSpans ??= []).push({ ...span, row: event.row })
    const sentence = this.#views.sentence(event)
    if (sentence === undefined) return
    const fact = this.#views.report?.(event)
    rows.sentences.push(fact === undefined ? [event.row, sentence] : [event.row, sentence, fact])
  }

  /** The rows since the last call. */
  take(): Rows {
    const taken = { ...this.#rows, ids: this.#ids.all, names: this.#names.all }
    this.#rows = columns(taken.from + taken.at.length)
    this.#names = new Interner()
    return taken
  }
}

function refusalIn(response: unknown, form: Form | undefined): string {
  if (form?.isRejection?.(response) === true) return 'rejected'
  if (form?.timedAnswer === undefined) return ''
  const answer = form.answerOf?.(response) ?? ''
  return answer === form.timedAnswer ? '' : answer
}

class Interner<Name> {
  readonly #index = new Map<Name, number>()

  get all(): readonly Name[] {
    return [...this.#index.keys()]
  }

  of(name: Name): number {
    const known = this.#index.get(name)
    if (known !== undefined) return known
    const index = this.#index.size
    this.#index.set(name, index)
    return index
  }
}

interface Columns {
  readonly from: number
  readonly at: number[]
  readonly step: number[]
  readonly kind: TraceKind[]
  readonly node: number[]
  readonly peer: number[]
  readonly cause: number[]
  readonly name: number[]
  readonly value: number[]
  readonly glyphs: [row: number, glyph: Glyph][]
  readonly sentences: [row: number, sentence: string, fact?: Fact][]
  requestSpans?: (RequestSpan & { readonly row: number })[]
}

function columns(from: number): Columns {
  return {
    from,
    at: [],
    step: [],
    kind: [],
    node: [],
    peer: [],
    cause: [],
    name: [],
    value: [],
    glyphs: [],
    sentences: [],
  }
}

function isMessage(data: unknown): data is { readonly type: string } {
  return typeof data === 'object' && data !== null && 'type' in data
}

/** The rows of a whole run, in chunks. `notes` are the sentences of the rows that the lab does not know. */
export function chunksOf(
  views: Views<unknown, unknown>,
  events: readonly TraceEvent[],
  notes?: ReadonlyMap<number, { readonly text: string; readonly fact: Fact }>,
): readonly Rows[] {
  const builder = new RowsBuilder(views, 0)
  return events.flatMap((event) => {
    builder.add(event, notes?.get(event.row))
    return builder.length === rowsPerChunk || event === events.at(-1) ? [builder.take()] : []
  })
}

/** Whether two rows are equal, ignoring their payloads. */
export function isSameRow(one: TraceEvent, two: TraceEvent): boolean {
  return (
    one.at === two.at &&
    one.step === two.step &&
    one.kind === two.kind &&
    one.node === two.node &&
    one.peer === two.peer &&
    one.cause === two.cause &&
    one.name === two.name &&
    one.value === two.value
  )
}
