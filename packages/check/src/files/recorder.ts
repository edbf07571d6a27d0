import { CallTable, statuses, info, ok } from '../columns/call-table.ts'
import { IntList } from '../columns/int-list.ts'
import { keyText, mapTag, nil, type Tape } from '../columns/tape.ts'
import { ednOf, shortened, type Value } from '../columns/value.ts'
import { badEvent, EventFields, field } from './event-fields.ts'
import { HistoryFileError } from './history-file-error.ts'
import type { Recording } from './recording.ts'
import { StatedTimes } from './stated-times.ts'

/** An event's type is an index into `statuses`, or this value. */
const invoke = 3
const noRow = -1

const maskOf = (...names: readonly (keyof typeof field)[]): number =>
  names.reduce((mask, name) => mask | (1 << field[name]), 0)
const jepsenMask = maskOf(
  'type',
  'process',
  'f',
  'value',
  'time',
  'index',
  'error',
  'key',
  'final?',
)
const lockstepMask = maskOf('type', 'at', 'client', 'id', 'op', 'value', 'why')
const opFields: ReadonlySet<string> = new Set(['f', 'value', 'key', 'final?'])

/** Pairs the events of a file into the rows of a table. Of each event, only its value stays on the tape. */
export class Recorder {
  readonly #tape: Tape
  readonly #calls: CallTable
  readonly #fields: EventFields
  readonly #eventsMax: number
  readonly #types: readonly number[]
  readonly #nemesis: number
  readonly #lines = new IntList()
  readonly #unknownFields = new Map<string, number>()
  readonly #badFields = new Map<string, Error>()
  readonly #infoValues = new Map<number, number>()
  #lacksClients = false
  readonly #times = new StatedTimes()
  /** Maps a client's tape word to its number. `#lastRows` is indexed by that number. */
  readonly #clients = new Map<number, number>()
  readonly #lastRows: number[] = []
  /** Events of type `info` before all others. They are log messages, unless the file has no invocations. */
  readonly #early: (readonly [words: Int32Array, line: number, index: number])[] = []
  #eventIndex = -1
  #lastIndex = Number.NEGATIVE_INFINITY
  #format: 'jepsen' | 'completions' | 'lockstep' | undefined

  /** The tape must be new. */
  constructor(tape: Tape, eventsMax: number) {
    this.#tape = tape
    this.#fields = new EventFields(tape)
    this.#calls = new CallTable(tape)
    this.#eventsMax = eventsMax
    this.#types = [...statuses, 'invoke'].map((type) => tape.wordOf(type))
    this.#nemesis = tape.wordOf('nemesis')
  }

  /** @throws `HistoryFileError` if the event is not one of this history. */
  add(event: number, line: number): void {
    if (++this.#eventIndex === this.#eventsMax) {
      const text = `the file has more than ${this.#eventsMax.toLocaleString('en-US')} events`
      throw new HistoryFileError('too-large', line, text)
    }
    this.#record(event, line, this.#eventIndex)
  }

  /** @throws `HistoryFileError` if two operations have one id. */
  end(): Recording {
    const [calls, lines] = [this.#calls, this.#lines.view()]
    if (this.#format === 'lockstep') checkIds(calls, lines)
    const otherTimes = this.#times.of(calls)
    const hasRealTime = this.#format !== 'completions'
    return {
      calls,
      lines,
      hasRealTime,
      lacksClients: this.#lacksClients,
      badFields: this.#badFields,
      infoValues: this.#infoValues,
      unknownFields: this.#unknownFields,
      ...(otherTimes && { otherTimes }),
    }
  }

  #record(event: number, line: number, index: number): void {
    const [tape, fields] = [this.#tape, this.#fields]
    fields.find(event, line)
    const type = this.#types.indexOf(fields.wordOf(field.type))
    if (type === -1) {
      const found = shortened(ednOf(fields.valueOf(field.type)))
      throw badEvent(line, `the type of an event is invoke, ok, fail or info, not ${found}`)
    }
    if (fields.wordOf(field.process) === this.#nemesis) tape.length = event
    else if (this.#format === undefined) this.#recordFirst(event, type, line, index)
    else {
      if (type === invoke || type === ok) this.#recordUnknownFields(line)
      if (this.#format === 'lockstep') this.#recordLockstep(event, type, line)
      else this.#recordJepsen(event, type, line, index)
    }
  }

  /** The first client event determines the file's format. */
  #recordFirst(event: number, type: number, line: number, index: number): void {
    const [tape, fields] = [this.#tape, this.#fields]
    const isLockstep =
      fields.has(field.at) && fields.has(field.client) && !fields.has(field.process)
    const first = [tape.items.slice(event, tape.length), line, index] as const
    tape.length = event
    if (!isLockstep && type === info) return void this.#early.push(first)
    this.#format = isLockstep ? 'lockstep' : type === invoke ? 'jepsen' : 'completions'
    for (const [words, ...where] of [...this.#early.splice(0), first]) {
      const at = tape.length
      for (const word of words) tape.push(word)
      this.#record(at, ...where)
    }
  }

  #recordJepsen(event: number, type: number, line: number, index: number): void {
    const [calls, fields] = [this.#calls, this.#fields]
    const hasOnlyCompletions = this.#format === 'completions'
    if (hasOnlyCompletions && type === invoke) {
      const first = this.#lines.items[0]!
      throw badEvent(
        first,
        `an operation ends, but its client has invoked none. Line ${line} has an invocation, so each operation needs one`,
      )
    }
    // Without invocations, nothing shows that events without a process came one after another.
    const unnamed = hasOnlyCompletions ? this.#tape.wordOf(index) : 0
    const client = this.#clientOf(
      fields.has(field.process) ? fields.wordOf(field.process) : unnamed,
    )
    this.#lacksClients ||= hasOnlyCompletions && type !== info && !fields.has(field.process)
    const at = hasOnlyCompletions ? 0 : index
    let row = this.#openRowOf(client)
    if (type === invoke || (hasOnlyCompletions && (type !== info || fields.has(field.value)))) {
      row = this.#invoke(index, client, at, line)
      calls.f[row] = fields.wordOf(field.f)
      calls.key[row] = fields.wordOf(field.key)
    } else if (row === noRow) {
      if (type === info) return void (this.#tape.length = event)
      throw badEvent(
        line,
        `${calls.clients[client]} ends an operation with ${statuses[type]}, but it has invoked none`,
      )
    } else this.#checkEnd(row, line)
    this.#checkOrder(row, type, line)
    if (fields.has(field['final?'])) calls.isFinal[row]! |= this.#finalOf(line)
    const why = type === ok || type === invoke ? null : fields.valueOf(field.error)
    const value = this.#keep(
      hasOnlyCompletions || this.#hasValue(row, type) ? field.value : undefined,
      event,
    )
    if (type === invoke || hasOnlyCompletions) calls.argument[row] = value
    else if (type === info && value !== 0) this.#infoValues.set(row, value)
    if (type === invoke) return
    const response = typeof why === 'string' ? this.#tape.pushValue(shortened(why)) : 0
    this.#end(row, type, at, type === ok ? value : response, line)
  }

  /** Whether the event's value says anything. The nil of an `ok` with an error may be left from its invocation. */
  #hasValue(row: number, type: number): boolean {
    const fields = this.#fields
    if (type === invoke || (type === ok && !fields.has(field.error))) return true
    const at = fields.offsets[field.value]!
    const isNil = this.#tape.items[at] === nil
    if (type === ok) return !isNil || fields.wordOf(field.error) === nil
    return type === info && !isNil && !this.#tape.isSame(at, this.#calls.argument[row]!)
  }

  #recordLockstep(event: number, type: number, line: number): void {
    const [calls, fields] = [this.#calls, this.#fields]
    const [at, id, name] = [
      fields.valueOf(field.at),
      fields.valueOf(field.id),
      fields.valueOf(field.client),
    ]
    if (!isNumber(at) || !isNumber(id) || typeof name !== 'string')
      throw badEvent(
        line,
        'an event needs a string as its client, and numbers below 2^53 as at and id',
      )
    const client = this.#clientOf(fields.wordOf(field.client))
    const [last, open] = [this.#lastRows[client] ?? noRow, this.#openRowOf(client)]
    const before = last === noRow ? at : (open === noRow ? calls.endedAt : calls.calledAt)[last]!
    if (at < before) throw badEvent(line, `the time of ${name} goes back from ${before} to ${at}`)
    if (type === invoke) {
      const row = this.#invoke(id, client, at, line)
      const op = this.#keep(field.op, event)
      calls.setOp(row, op === 0 ? this.#tape.pushValue(null) : op)
      if (this.#tape.tagAt(op) === mapTag) this.#recordUnknownOpFields(op, line)
    } else if (open === noRow || calls.id[open] !== id) {
      throw badEvent(
        line,
        `${name} ends operation ${id} with ${statuses[type]}, but it has no such operation open`,
      )
    } else this.#end(open, type, at, this.#keep(type === ok ? field.value : field.why, event), line)
  }

  #invoke(id: number, client: number, at: number, line: number): number {
    const open = this.#openRowOf(client)
    if (open !== noRow) {
      const text = `${this.#calls.clients[client]} invokes an operation while that of line ${this.#lineOf(open)} is open`
      throw badEvent(line, text)
    }
    this.#lines.push(line)
    return (this.#lastRows[client] = this.#calls.invoke(id, client, at))
  }

  #end(row: number, type: number, at: number, response: number, line: number): void {
    this.#lines.push(line)
    this.#calls.end(row, type, at, response)
  }

  /** A completion may omit its function and its key, or be the first to name them. */
  #checkEnd(row: number, line: number): void {
    const [calls, f, key] = [
      this.#calls,
      this.#fields.wordOf(field.f),
      this.#fields.wordOf(field.key),
    ]
    if (calls.f[row] === nil) calls.f[row] = f
    if (calls.key[row] === nil) calls.key[row] = key
    if ((f === nil || f === calls.f[row]) && (key === nil || key === calls.key[row])) return
    const what =
      f === nil || f === calls.f[row] ? 'an operation on another key' : 'another function'
    throw badEvent(
      line,
      `${calls.clients[calls.client[row]!]} ends ${what} than it invoked in line ${this.#lineOf(row)}`,
    )
  }

  #checkOrder(row: number, type: number, line: number): void {
    const bad = this.#badFields
    try {
      if (!bad.has('index')) this.#checkIndex(line)
    } catch (error) {
      bad.set('index', error as Error)
    }
    if (this.#format === 'completions' || bad.has('time')) return
    try {
      this.#times.add(
        row,
        type === invoke ? undefined : type,
        this.#fields.valueOf(field.time),
        line,
      )
    } catch (error) {
      bad.set('time', error as Error)
    }
  }

  #checkIndex(line: number): void {
    const index = this.#fields.valueOf(field.index)
    // Jepsen gives -1 to an event that has no index yet.
    if (index === null || index === -1) return
    if (!isNumber(index)) throw badEvent(line, `:index is a number, not ${shortened(ednOf(index))}`)
    if (index < this.#lastIndex) {
      const text = `:index goes back from ${this.#lastIndex} to ${index}. Sort the events of all clients into the order in which they happened, or name index in --ignore-fields`
      throw badEvent(line, text)
    }
    this.#lastIndex = index
  }

  #finalOf(line: number): number {
    const isFinal = this.#fields.valueOf(field['final?']) ?? false
    if (typeof isFinal === 'boolean') return Number(isFinal)
    throw badEvent(line, `:final? is true or false, not ${shortened(ednOf(isFinal))}`)
  }

  /** Drops an event from the tape except for one field's value, and returns that value's offset. */
  #keep(number: number | undefined, event: number): number {
    const at = number === undefined ? 0 : this.#fields.offsets[number]!
    if (at === 0) this.#tape.length = event
    else this.#tape.keepOnly(at, event)
    return at === 0 ? 0 : event
  }

  #recordUnknownFields(line: number): void {
    const { present, others } = this.#fields
    const unknown = present & ~(this.#format === 'lockstep' ? lockstepMask : jepsenMask)
    for (const word of others) this.#recordUnknown(this.#tape.valueOfWord(word), line)
    if (unknown === 0) return
    for (const [name, number] of Object.entries(field))
      if (unknown & (1 << number)) this.#recordUnknown(name, line)
  }

  #recordUnknownOpFields(op: number, line: number): void {
    const tape = this.#tape
    for (let at = op + 1; at < tape.endOf(op); at = tape.endOf(tape.endOf(at))) {
      const name = keyText(tape.valueAt(at))
      if (!opFields.has(name)) this.#recordUnknown(`op.${name}`, line)
    }
  }

  #recordUnknown(name: Value, line: number): void {
    const text = keyText(name)
    if (!this.#unknownFields.has(text)) this.#unknownFields.set(text, line)
  }

  #clientOf(word: number): number {
    let client = this.#clients.get(word)
    if (client === undefined) {
      const given = this.#tape.valueOfWord(word)
      client = this.#calls.clientNumberOf(typeof given === 'string' ? given : `p${ednOf(given)}`)
      this.#clients.set(word, client)
    }
    return client
  }

  #openRowOf(client: number): number {
    const row = this.#lastRows[client] ?? noRow
    return row !== noRow && this.#calls.endIndex[row] === -1 ? row : noRow
  }

  #lineOf(row: number): number {
    return this.#lines.items[this.#calls.index[row]!]!
  }
}

function isNumber(value: Value): value is number {
  return Number.isFinite(value)
}

function checkIds({ id, index, count }: CallTable, lines: Int32Array): void {
  const ids = id.subarray(0, count)
  const duplicate = ids.toSorted().find((one, i, all) => one === all[i + 1])
  if (duplicate === undefined) return
  throw badEvent(
    lines[index[ids.lastIndexOf(duplicate)]!]!,
    `operation ${duplicate} was already invoked`,
  )
}
