import { judgeHistory, type ModelName, type Value } from '@lockstep/check/files'
import type { History, HistoryEvent, NodeId, Verdict } from '@lockstep/process'
import { printable } from '../printable.ts'
import type { Json } from '../protocol/json.ts'
import type { Body } from '../protocol/message.ts'

/** A request to a node, as the history records it. */
export interface Operation {
  readonly node: NodeId
  readonly request: Body
  /** Whether it is one of the final reads, after the recovery. */
  readonly isFinal: boolean
}

/** An operation with its outcome. Times are in microseconds. */
export interface Call extends Operation {
  readonly id: number
  readonly client: NodeId
  readonly outcome: 'ok' | 'fail' | 'info'
  /** The result field of the reply; `null` if there is none. */
  readonly result: Json
  /** Why it did not succeed. */
  readonly why: string | undefined
  readonly invokedAt: number
  readonly endedAt: number
}

/** The calls of a history, in the order of their invocations. One that is still open has an unknown outcome. */
export function callsOf(history: History<Operation, Json>): readonly Call[] {
  const ends = new Map(history.map((event) => [event.id, event]))
  return history.flatMap((event): readonly Call[] => {
    if (event.type !== 'invoke') return []
    const { id, client, op, at } = event
    const end = ends.get(id) ?? event
    const outcome = end.type === 'invoke' ? 'info' : end.type
    const result = end.type === 'ok' ? end.value : null
    const why = 'why' in end ? end.why : undefined
    return [{ ...op, id, client, outcome, result, why, invokedAt: at, endedAt: end.at }]
  })
}

/** The `why` of a call that got an error. */
export function errorText(code: number, text: Json | undefined): string {
  return `error ${code}${typeof text === 'string' ? `, ${printable(text, 100)}` : ''}`
}

export function hasError({ why }: Call, code: number): boolean {
  return why?.split(',', 1)[0] === errorText(code, undefined)
}

/** The client of a call with its node, because the node is what a reader must look at. */
export function callerOf({ client, node }: Call): string {
  return `${client} at ${node}`
}

/** Converts calls to a checker's history. `resultOf` is called only for those that succeeded. */
export function historyOf<Op, Result>(
  calls: readonly Call[],
  opOf: (call: Call) => Op,
  resultOf: (call: Call) => Result,
): History<Op, Result> {
  const events = calls.flatMap((call): readonly HistoryEvent<Op, Result>[] => {
    const { id, outcome: type, invokedAt, endedAt: at, why = '' } = call
    const client = callerOf(call)
    return [
      { type: 'invoke', at: invokedAt, client, id, op: opOf(call) },
      type === 'ok'
        ? { type, at, client, id, value: resultOf(call) }
        : { type, at, client, id, why },
    ]
  })
  // The sort is stable, so a client's end stays before its next invocation at the same time.
  return events.sort((a, b) => a.at - b.at)
}

/** Checks calls against a model of `lockstep judge`. `argument` names the field of a request that has its value. */
export function checkByModel(model: ModelName, calls: readonly Call[], argument = ''): Verdict {
  const history = historyOf<Value, Value>(
    calls,
    ({ request, isFinal }) => ({
      f: request.type,
      value: request[argument] ?? null,
      'final?': isFinal,
    }),
    ({ result }) => result,
  )
  return judgeHistory({ history, lines: [] }, model).verdict
}
