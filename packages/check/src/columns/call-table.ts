import type { History, NodeId } from '@lockstep/process'
import { callsOf } from '../operation.ts'
import { enlarged } from './int-list.ts'
import { mapTag, nil, Tape } from './tape.ts'

/** The values of the column `status`: Jepsen's completion types. */
export const statuses = ['ok', 'fail', 'info'] as const
export const ok = 0
export const fail = 1
export const info = 2

const rowsMin = 8

/** The operations of a history in typed columns, one row for each, in the order of their invocations. */
export class CallTable {
  readonly tape: Tape
  readonly clients: NodeId[] = []
  count = 0
  /** How many events the history has. */
  events = 0
  id: Float64Array = new Float64Array(rowsMin)
  /** An index into `clients`. */
  client: Int32Array = new Int32Array(rowsMin)
  /** `info` for an operation that never ended. */
  status: Uint8Array = new Uint8Array(rowsMin)
  calledAt: Float64Array = new Float64Array(rowsMin)
  /** Infinity if it never ended. */
  endedAt: Float64Array = new Float64Array(rowsMin)
  /** The indexes of its events in the history; -1 for a missing end. */
  index: Int32Array = new Int32Array(rowsMin)
  endIndex: Int32Array = new Int32Array(rowsMin)
  /** Offsets on the tape. `op` is 0 unless the history gave the whole operation as one value. */
  op: Int32Array = new Int32Array(rowsMin)
  argument: Int32Array = new Int32Array(rowsMin)
  /** The value of an `ok`, or the reason for a `fail` or `info`. */
  response: Int32Array = new Int32Array(rowsMin)
  /** The tape words that encode Jepsen's `:f` and `:key`. */
  f: Int32Array = new Int32Array(rowsMin)
  key: Int32Array = new Int32Array(rowsMin)
  /** 1 for Maelstrom's `:final?`. */
  isFinal: Uint8Array = new Uint8Array(rowsMin)
  readonly #clientNumbers = new Map<NodeId, number>()

  constructor(tape: Tape = new Tape()) {
    this.tape = tape
  }

  clientNumberOf(name: NodeId): number {
    if (!this.#clientNumbers.has(name)) this.#clientNumbers.set(name, this.clients.push(name) - 1)
    return this.#clientNumbers.get(name)!
  }

  /** Adds the next event as an invocation, and returns its row. */
  invoke(id: number, client: number, at: number): number {
    if (this.count === this.id.length) this.#grow()
    const row = this.count++
    this.id[row] = id
    this.client[row] = client
    this.status[row] = info
    this.calledAt[row] = at
    this.endedAt[row] = Number.POSITIVE_INFINITY
    this.index[row] = this.events++
    this.endIndex[row] = -1
    this.f[row] = this.key[row] = nil
    return row
  }

  /** Adds the next event as the end of a row. */
  end(row: number, status: number, at: number, response: number): void {
    this.status[row] = status
    this.endedAt[row] = at
    this.endIndex[row] = this.events++
    this.response[row] = response
  }

  /** An operation is `{ f, value }`, or the bare list of a transaction's steps. */
  setOp(row: number, op: number): void {
    const { tape } = this
    const isMap = tape.tagAt(op) === mapTag
    this.op[row] = op
    this.argument[row] = isMap ? 0 : op
    if (!isMap) return
    for (let at = op + 1; at < tape.endOf(op); at = tape.endOf(at)) {
      const name = tape.valueAt(at)
      at = tape.endOf(at)
      if (name === 'value') this.argument[row] = at
      else if (name === 'f') this.f[row] = tape.wordAt(at)
      else if (name === 'key') this.key[row] = tape.wordAt(at)
      else if (name === 'final?') this.isFinal[row] = Number(tape.valueAt(at) === true)
    }
  }

  /** The same operations at other times. The other columns are shared. */
  withTimes(calledAt: Float64Array, endedAt: Float64Array): CallTable {
    return Object.assign(new CallTable(this.tape), this, { calledAt, endedAt })
  }

  #grow(): void {
    for (const name of ['id', 'calledAt', 'endedAt'] as const) this[name] = enlarged(this[name])
    for (const name of ['status', 'isFinal'] as const) this[name] = enlarged(this[name])
    const integers = [
      'client',
      'index',
      'endIndex',
      'op',
      'argument',
      'response',
      'f',
      'key',
    ] as const
    for (const name of integers) this[name] = enlarged(this[name])
  }
}

/** @throws `MalformedHistory` if no clients can have recorded this history. */
export function callTableOf(history: History): CallTable {
  const table = new CallTable()
  const { tape } = table
  for (const { invoke, index, end, endIndex } of callsOf(history)) {
    const row = table.invoke(invoke.id, table.clientNumberOf(invoke.client), invoke.at)
    table.setOp(row, tape.pushValue(invoke.op))
    if (end !== undefined) {
      const response = tape.pushValue(end.type === 'ok' ? end.value : end.why)
      table.end(row, statuses.indexOf(end.type), end.at, response)
    }
    table.index[row] = index
    table.endIndex[row] = endIndex
  }
  return table
}
