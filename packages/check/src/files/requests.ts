import type { History, HistoryEvent, NodeId } from '@lockstep/process'
import { type CallTable, endings } from '../columns/call-table.ts'
import { ednOf, isList, shortened, type Value } from '../columns/value.ts'
import { MalformedHistory } from '../operation.ts'

/** An operation of a file, with its answer. */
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
  readonly ending: 'ok' | 'fail' | 'info'
  /** `null` unless it ended with `ok`. */
  readonly answer: Value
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
  const ending = endings[calls.ending[row]!]!
  return {
    id: calls.id[row]!,
    client: calls.clients[calls.client[row]!]!,
    f: typeof f === 'string' ? f : '',
    argument: tape.valueAt(calls.argument[row]!),
    key: tape.valueOfWord(calls.key[row]!),
    isFinal: calls.isFinal[row] === 1,
    ending,
    answer: ending === 'ok' ? tape.valueAt(calls.answer[row]!) : null,
    calledAt: calls.calledAt[row]!,
    endedAt: calls.endedAt[row]!,
    index: calls.index[row]!,
    endIndex: calls.endIndex[row]!,
  }
}

/** Whether one request had its answer before another began. Equal times order only the requests of one client. */
export function precedes(a: Request, b: Request): boolean {
  if (a.ending !== 'ok' || a.endedAt > b.calledAt) return false
  return a.endedAt < b.calledAt || (a.client === b.client && a.index < b.index)
}

/** Makes a history in the words of a model. `translate` is told the answers too, and may leave requests out. */
export function historyOf<Op, Answer>(
  requests: readonly Request[],
  translate: (request: Request) => readonly [op: Op, answer: Answer] | undefined,
): History<Op, Answer> {
  return requests.flatMap((request): HistoryEvent<Op, Answer>[] => {
    const translated = translate(request)
    if (translated === undefined) return []
    const { id, client, ending: type, calledAt, endedAt } = request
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

/** The error for an answer that does not have the form of its model. */
export function badAnswer({ answer, endIndex }: Request, expected: string): MalformedHistory {
  const text = `expected ${expected} as the answer, but found ${shortened(ednOf(answer))}`
  return new MalformedHistory('bad-operation', endIndex, text)
}

/** A request with its answer, for people. */
export function requestText({ f, argument, ending, answer, key }: Request): string {
  const isEcho = ending === 'ok' && (argument === null || f === 'txn' || f === '')
  const shown = isEcho ? answer : argument
  const asked =
    `${f === 'txn' ? '' : f} ${shown === null && f !== 'read' ? '' : ednOf(shown)}`.trim()
  const differs = ending === 'ok' && !isEcho && answer !== null && ednOf(answer) !== ednOf(argument)
  const text = differs ? `${asked} → ${ednOf(answer)}` : asked
  return key === null ? text : `${text} on key ${ednOf(key)}`
}

function isYes(answer: Value): boolean {
  return answer === true || answer === 'ok' || answer === 'OK'
}

/** Whether the answer says no more than that the request succeeded. */
export function isAcknowledged({ argument, answer }: Request): boolean {
  if (answer === null || answer === argument || isYes(answer)) return true
  return ednOf(answer) === ednOf(argument)
}

/** Whether an answer can be a revision, a count or a fencing token. Zero and text may also report a failure. */
export function isPositive(answer: Value): boolean {
  return (typeof answer === 'number' || typeof answer === 'bigint') && answer > 0
}

/**
 * What a request writes or adds. A client that learns this only from the system names it at the end. `isResult`
 * tells which other answers a success may have in this model, such as the previous value.
 *
 * @throws `MalformedHistory` if the answer may mean a failure.
 */
export function writtenBy(request: Request, isResult?: (answer: Value) => boolean): Value {
  const { argument, answer } = request
  if (argument === null && !isYes(answer)) return answer
  if (isAcknowledged(request) || isPositive(answer) || isResult?.(answer) === true) return argument
  throw badAnswer(request, `${shortened(ednOf(argument))} or nil`)
}

const updates: ReadonlySet<string> = new Set(['write', 'cas', 'add', 'broadcast'])

/** Whether an update answers with a result that its model does not compare with anything. */
export function hasUnjudgedAnswer(request: Request): boolean {
  const { f, argument, answer } = request
  const isUpdate = f === 'acquire' || f === 'release' || (argument !== null && updates.has(f))
  return isUpdate && answer !== false && !isAcknowledged(request)
}

/** @throws `MalformedHistory` if only ends name what is written, and one such request has no end. */
export function refuseUnnamedWrites(
  requests: readonly Request[],
  isWrite: (request: Request) => boolean,
): void {
  const isUnnamed = (request: Request): boolean => request.argument === null && isWrite(request)
  if (!requests.some((one) => isUnnamed(one) && writtenBy(one) !== null)) return
  const lost = requests.find((one) => isUnnamed(one) && one.ending === 'info')
  if (lost !== undefined)
    throw badRequest(lost, 'the value of an operation whose outcome is unknown')
}

/** @throws `MalformedHistory` if a read has an argument, which might name another object. Knossos fills in the answer there. */
export function refuseArgument(read: Request): void {
  const { argument, answer, ending } = read
  if (argument === null || ending !== 'ok' || ednOf(argument) === ednOf(answer)) return
  // Typed languages have these in place of nil.
  if (argument === 0 || argument === '') return
  if (typeof argument === 'object' && Object.keys(argument).length === 0) return
  throw badRequest(read, `${read.f} without a value, or [KEY VALUE] in every operation`)
}

export function isPair(value: Value): value is readonly [Value, Value] {
  return isList(value) && value.length === 2
}
