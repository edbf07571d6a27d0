import type { History, HistoryEvent, NodeId } from '@lockstep/process'
import { type CallTable, statuses } from '../columns/call-table.ts'
import { ednOf, isList, shortened, type Value } from '../columns/value.ts'
import { MalformedHistory } from '../operation.ts'

/** An operation from a file, with its response. */
export interface Request {
  readonly id: number
  readonly client: NodeId
  /** Jepsen's name of the function; empty if there is none. */
  readonly f: string
  readonly argument: Value
  /** Jepsen's `:key`; `null` if there is none. */
  readonly key: Value
  /** Maelstrom's `:final?`. */
  readonly isFinal: boolean
  readonly status: 'ok' | 'fail' | 'info'
  /** `null` unless it ended with `ok`. */
  readonly response: Value
  readonly calledAt: number
  /** Infinity if it never ended. */
  readonly endedAt: number
  /** The indexes of its events in the history. */
  readonly index: number
  readonly endIndex: number
}

export function requestAt(calls: CallTable, row: number): Request {
  const { tape } = calls
  const f = tape.valueOfWord(calls.f[row]!)
  const status = statuses[calls.status[row]!]!
  return {
    id: calls.id[row]!,
    client: calls.clients[calls.client[row]!]!,
    f: typeof f === 'string' ? f : '',
    argument: tape.valueAt(calls.argument[row]!),
    key: tape.valueOfWord(calls.key[row]!),
    isFinal: calls.isFinal[row] === 1,
    status,
    response: status === 'ok' ? tape.valueAt(calls.response[row]!) : null,
    calledAt: calls.calledAt[row]!,
    endedAt: calls.endedAt[row]!,
    index: calls.index[row]!,
    endIndex: calls.endIndex[row]!,
  }
}

/** Whether one request succeeded before another began. Equal times order only the requests of one client. */
export function precedes(a: Request, b: Request): boolean {
  if (a.status !== 'ok' || a.endedAt > b.calledAt) return false
  return a.endedAt < b.calledAt || (a.client === b.client && a.index < b.index)
}

/** Converts requests to a model's history. `translate` also maps the responses, and may omit requests. */
export function historyOf<Op, Result>(
  requests: readonly Request[],
  translate: (request: Request) => readonly [op: Op, response: Result] | undefined,
): History<Op, Result> {
  return requests.flatMap((request): HistoryEvent<Op, Result>[] => {
    const translated = translate(request)
    if (translated === undefined) return []
    const { id, client, status: type, calledAt, endedAt } = request
    const at = Number.isFinite(endedAt) ? endedAt : calledAt
    return [
      { type: 'invoke', at: calledAt, client, id, op: translated[0] },
      type === 'ok'
        ? { type, at, client, id, value: translated[1] }
        : { type, at, client, id, why: '' },
    ]
  })
}

/** The error for a request that a model does not know. */
export function badRequest({ f, argument, index }: Request, expected: string): MalformedHistory {
  const found = shortened(`${f} ${ednOf(argument)}`.trim())
  return new MalformedHistory('bad-operation', index, `expected ${expected}, but found ${found}`)
}

/** The error for a response whose shape does not fit the model. */
export function badResponse({ response, endIndex }: Request, expected: string): MalformedHistory {
  const text = `expected ${expected} as the response, but found ${shortened(ednOf(response))}`
  return new MalformedHistory('bad-operation', endIndex, text)
}

export function requestText({ f, argument, status, response, key }: Request): string {
  const isEcho = status === 'ok' && (argument === null || f === 'txn' || f === '')
  const shown = isEcho ? response : argument
  const requested =
    `${f === 'txn' ? '' : f} ${shown === null && f !== 'read' ? '' : ednOf(shown)}`.trim()
  const differs =
    status === 'ok' && !isEcho && response !== null && ednOf(response) !== ednOf(argument)
  const text = differs ? `${requested} → ${ednOf(response)}` : requested
  return key === null ? text : `${text} on key ${ednOf(key)}`
}

function isSuccessMarker(response: Value): boolean {
  return response === true || response === 'ok' || response === 'OK'
}

export function isAcknowledged({ argument, response }: Request): boolean {
  if (response === null || response === argument || isSuccessMarker(response)) return true
  return ednOf(response) === ednOf(argument)
}

/** Whether a response can be a revision, a count or a fencing token. Zero and strings may also report a failure. */
export function isPositive(response: Value): boolean {
  return (typeof response === 'number' || typeof response === 'bigint') && response > 0
}

/**
 * The value that a request writes or adds. A client that learns this only from the system names it in the
 * completion. `isResult` tells which other responses a success may have in this model, such as the previous
 * value.
 *
 * @throws `MalformedHistory` if the response may mean a failure.
 */
export function writtenBy(request: Request, isResult?: (response: Value) => boolean): Value {
  const { argument, response } = request
  if (argument === null && !isSuccessMarker(response)) return response
  if (isAcknowledged(request) || isPositive(response) || isResult?.(response) === true)
    return argument
  throw badResponse(request, `${shortened(ednOf(argument))} or nil`)
}

const updates: ReadonlySet<string> = new Set(['write', 'cas', 'add', 'broadcast'])

/** Whether an update returns a result that its model does not check. */
export function hasUncheckedResponse(request: Request): boolean {
  const { f, argument, response } = request
  const isUpdate = f === 'acquire' || f === 'release' || (argument !== null && updates.has(f))
  return isUpdate && response !== false && !isAcknowledged(request)
}

/** @throws `MalformedHistory` if only completions name what is written, and one such request has an unknown outcome. */
export function refuseUnnamedWrites(
  requests: readonly Request[],
  isWrite: (request: Request) => boolean,
): void {
  const isUnnamed = (request: Request): boolean => request.argument === null && isWrite(request)
  if (!requests.some((one) => isUnnamed(one) && writtenBy(one) !== null)) return
  const lost = requests.find((one) => isUnnamed(one) && one.status === 'info')
  if (lost !== undefined)
    throw badRequest(lost, 'the value of an operation whose outcome is unknown')
}

/** @throws `MalformedHistory` for a read's argument, which may name another object. Knossos puts the result there. */
export function refuseArgument(read: Request): void {
  const { argument, response, status } = read
  if (argument === null || status !== 'ok' || ednOf(argument) === ednOf(response)) return
  // Typed languages have these in place of nil.
  if (argument === 0 || argument === '') return
  if (typeof argument === 'object' && Object.keys(argument).length === 0) return
  throw badRequest(read, `${read.f} without a value, or [KEY VALUE] in every operation`)
}

export function isPair(value: Value): value is readonly [Value, Value] {
  return isList(value) && value.length === 2
}
