import type { History, HistoryEvent } from '@lockstep/process'
import { type CallTable, statuses, ok } from '../columns/call-table.ts'
import { nil } from '../columns/tape.ts'
import type { Value } from '../columns/value.ts'

/** A history file in typed columns, with metadata on how it was recorded. */
export interface Recording {
  readonly calls: CallTable
  /** The line of each event. */
  readonly lines: ArrayLike<number>
  /** False for a file that has only completions. All its times are 0. */
  readonly hasRealTime: boolean
  /** Set if some of those completions name no client, so that not even the order of each client is known. */
  readonly lacksClients?: boolean
  /** The first error in `:index` and in `:time`, by the field's name. Unless ignored, the first is thrown and the second noted. */
  readonly badFields?: ReadonlyMap<string, Error>
  /** The unknown fields of invocations and responses, with the first line of each. */
  readonly unknownFields: ReadonlyMap<string, number>
  /** Set for Jepsen's `history.txt`, which has no column for `:final?`. */
  readonly isTable?: boolean
  /** For each `info` that has another value than its invocation: the offset of that value, by row. */
  readonly infoValues?: ReadonlyMap<number, number>
  /** Set if Jepsen's `:time` and the file order disagree on which operations overlap. */
  readonly otherTimes?: OtherTimes
}

/** The timing according to Jepsen's `:time`. */
export interface OtherTimes {
  /** The first line at which it contradicts the order of the file. */
  readonly line: number
  /** The operations at those times; `undefined` if some have none, or if those of one client go back. */
  readonly calls: CallTable | undefined
}

type Event = HistoryEvent<Value, Value>

/** The events of a table as objects. */
export function eventsOf(calls: CallTable): History<Value, Value> {
  const { tape } = calls
  const history = Array.from<Event>({ length: calls.events })
  for (let row = 0; row < calls.count; row++) {
    const [id, client] = [calls.id[row]!, calls.clients[calls.client[row]!]!]
    const op = opOf(calls, row)
    history[calls.index[row]!] = { type: 'invoke', at: calls.calledAt[row]!, client, id, op }
    if (calls.endIndex[row] === -1) continue
    const [type, at] = [statuses[calls.status[row]!]!, calls.endedAt[row]!]
    const value = tape.valueAt(calls.response[row]!)
    history[calls.endIndex[row]!] =
      type === 'ok'
        ? { type, at, client, id, value }
        : { type, at, client, id, why: typeof value === 'string' ? value : '' }
  }
  return history
}

function opOf(calls: CallTable, row: number): Value {
  const { tape } = calls
  if (calls.op[row] !== 0) return tape.valueAt(calls.op[row]!)
  return {
    f: tape.valueOfWord(calls.f[row]!),
    value: tape.valueAt(calls.argument[row]!),
    ...(calls.key[row] !== nil && { key: tape.valueOfWord(calls.key[row]!) }),
    ...(calls.isFinal[row] === 1 && { 'final?': true }),
  }
}

/** Whether some operation succeeded. */
export function hasSuccess(calls: CallTable): boolean {
  return calls.status.subarray(0, calls.count).includes(ok)
}
