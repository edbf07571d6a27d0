import type { History, HistoryEvent, NodeId } from '@lockstep/process'
import { LockstepError } from '@lockstep/process/async'
import type { Outcome } from './model.ts'

/** One operation of a history that may have had an effect. */
export interface Operation<Op, Value> {
  readonly id: number
  readonly client: NodeId
  readonly op: Op
  readonly outcome: Outcome<Value>
  /** In microseconds. */
  readonly calledAt: number
  /** In microseconds. Infinity for an unknown outcome, which may take effect at any later time. */
  readonly returnedAt: number
}

/** The errors that a history can have. */
export type MalformedCode =
  | 'invoked-twice'
  | 'client-busy'
  | 'ended-without-invoke'
  | 'ended-twice'
  | 'ended-by-another'
  | 'time-went-back'
  /** An operation or its response does not have the shape that the model expects. */
  | 'bad-operation'
  /** Two transactions write one value to one key. */
  | 'written-twice'

/** Thrown for a history that no clients could have recorded. It was not checked. */
export class MalformedHistory extends LockstepError<MalformedCode> {
  override readonly name = 'MalformedHistory'
  /** The index of the first event that is not possible. */
  readonly index: number
  /** What is wrong with it. */
  readonly reason: string

  constructor(code: MalformedCode, index: number, text: string) {
    super(code, `event ${index} of the history: ${text}`, { kind: 'invalid' })
    this.index = index
    this.reason = text
  }
}

/** Makes an operation's outcome unknown, so that it may take effect at any time, or never. */
export function withUnknownOutcome<Op, Value>(
  operation: Operation<Op, Value>,
): Operation<Op, Value> {
  return { ...operation, outcome: { known: false }, returnedAt: Number.POSITIVE_INFINITY }
}

/**
 * Returns the operations of a history in the order of their invocations.
 *
 * Failed operations are left out, because they certainly had no effect. Operations that ended with
 * `info` or never ended have an unknown outcome. The events of each client must be in order. The
 * events of different clients may be mixed in any way.
 *
 * @throws `MalformedHistory` if no clients can have recorded this history.
 */
export function operationsOf<Op, Value>(history: History<Op, Value>): Operation<Op, Value>[] {
  const operations: Operation<Op, Value>[] = []
  for (const { invoke, end } of callsOf(history)) {
    if (end?.type === 'fail') continue
    const { id, client, op, at: calledAt } = invoke
    const isOk = end?.type === 'ok'
    const outcome: Outcome<Value> = isOk ? { known: true, value: end.value } : { known: false }
    const returnedAt = isOk ? end.at : Number.POSITIVE_INFINITY
    operations.push({ id, client, op, outcome, calledAt, returnedAt })
  }
  return operations
}

/**
 * Pairs each invocation with its end, also that of a failed operation.
 *
 * @throws `MalformedHistory` if no clients can have recorded this history.
 */
export function callsOf<Op, Value>(history: History<Op, Value>): Call<Op, Value>[] {
  const reader = new Reader<Op, Value>()
  history.forEach((event, index) => {
    if (event.type === 'invoke') reader.invoke(event, index)
    else reader.end(event, index)
  })
  return reader.calls()
}

type Invoke<Op, Value> = Extract<HistoryEvent<Op, Value>, { type: 'invoke' }>
type End<Op, Value> = Exclude<HistoryEvent<Op, Value>, { type: 'invoke' }>

/** The events of one operation, with their indexes in the history. */
export interface Call<Op, Value> {
  readonly invoke: Invoke<Op, Value>
  readonly index: number
  end: End<Op, Value> | undefined
  endIndex: number
}

class Reader<Op, Value> {
  readonly #records = new Map<number, Call<Op, Value>>()
  readonly #open = new Map<NodeId, number>()
  readonly #lastAt = new Map<NodeId, number>()

  invoke(event: Invoke<Op, Value>, index: number): void {
    this.#advance(event, index)
    if (this.#records.has(event.id)) {
      throw new MalformedHistory(
        'invoked-twice',
        index,
        `operation ${event.id} was already invoked`,
      )
    }
    const open = this.#open.get(event.client)
    if (open !== undefined) {
      const text = `${event.client} invokes operation ${event.id} while its operation ${open} is open`
      throw new MalformedHistory('client-busy', index, text)
    }
    this.#records.set(event.id, { invoke: event, index, end: undefined, endIndex: -1 })
    this.#open.set(event.client, event.id)
  }

  end(event: End<Op, Value>, index: number): void {
    const record = this.#records.get(event.id)
    if (record === undefined) {
      const text = `operation ${event.id} ends with ${event.type} but was never invoked`
      throw new MalformedHistory('ended-without-invoke', index, text)
    }
    if (record.end !== undefined) {
      const text = `operation ${event.id} ends with ${event.type} after it ended with ${record.end.type}`
      throw new MalformedHistory('ended-twice', index, text)
    }
    if (record.invoke.client !== event.client) {
      const text = `operation ${event.id} of ${record.invoke.client} is ended by ${event.client}`
      throw new MalformedHistory('ended-by-another', index, text)
    }
    this.#advance(event, index)
    record.end = event
    record.endIndex = index
    this.#open.delete(event.client)
  }

  calls(): Call<Op, Value>[] {
    return [...this.#records.values()]
  }

  #advance(event: HistoryEvent<Op, Value>, index: number): void {
    const last = this.#lastAt.get(event.client) ?? Number.NEGATIVE_INFINITY
    if (!(event.at >= last)) {
      const text = `the time of ${event.client} goes back from ${last} to ${event.at}`
      throw new MalformedHistory('time-went-back', index, text)
    }
    this.#lastAt.set(event.client, event.at)
  }
}
