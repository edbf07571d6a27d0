import type { History, NodeId, Verdict } from '@lockstep/process'
import { belongsTo, finalReaderId } from '../../lab/participant.ts'
import { Speaker } from '../../lab/speaker.ts'
import { VerdictFactory } from '../verdict-factory.ts'

/** One operation of a history, from its request to its end. */
export interface InvokedOperation<Op> {
  readonly id: number
  readonly op: Op
  readonly isFinal: boolean
  /** The index of its request in the history. */
  readonly invokeIndex: number
}

/** An operation that succeeded. */
export interface CompletedOperation<Op, Value> extends InvokedOperation<Op> {
  readonly client: NodeId
  readonly value: Value
  /** The index of its response in the history. */
  readonly responseIndex: number
}

/** A history's operations in request order, and the successful ones in response order. */
export function operationsIn<Op, Value>(
  history: History<Op, Value>,
): {
  readonly invoked: readonly InvokedOperation<Op>[]
  readonly completed: readonly CompletedOperation<Op, Value>[]
} {
  const invoked = new Map<number, InvokedOperation<Op>>()
  const completed: CompletedOperation<Op, Value>[] = []
  for (const [at, event] of history.entries()) {
    const { id, client } = event
    const isFinal = belongsTo(client, finalReaderId)
    if (event.type === 'invoke') invoked.set(id, { id, op: event.op, isFinal, invokeIndex: at })
    const request = invoked.get(id)
    if (event.type === 'ok' && request !== undefined) {
      completed.push({ ...request, client, value: event.value, responseIndex: at })
    }
  }
  return { invoked: [...invoked.values()], completed }
}

export const verdicts: VerdictFactory = new VerdictFactory(new Speaker())

/** A canonical string, for comparing responses by value. */
export function canonicalString(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value)
  if (typeof value !== 'object' || value === null) return String(value)
  if (Symbol.iterator in value)
    return `[${Array.from(value as Iterable<unknown>, canonicalString).join()}]`
  if (value instanceof Date) return String(value.getTime())
  const fields = Object.entries(value).map(
    ([name, one]) => `${canonicalString(name)}:${canonicalString(one)}`,
  )
  return `{${fields.sort().join()}}`
}

const types: Readonly<Record<'number' | 'string[]', (value: unknown) => boolean>> = {
  number: (value) => Number.isFinite(value),
  'string[]': (value) => Array.isArray(value) && value.every((one) => typeof one !== 'object'),
}

/** An `unknown` verdict for the first response of an unexpected type, which the checker cannot compare. */
export function unexpectedType(
  by: string,
  responses: readonly CompletedOperation<unknown, unknown>[],
  type: keyof typeof types,
): Verdict | undefined {
  const mismatch = responses.find(({ value }) => !types[type](value))
  if (mismatch === undefined) return undefined
  const value = canonicalString(mismatch.value).slice(0, 60)
  return verdicts.unknown(by, { say: 'not-understood', id: mismatch.id, value, type })
}
