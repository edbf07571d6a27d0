import type { Fact, History, Verdict } from '@lockstep/process'
import { finalReaderId } from '../../lab/participant.ts'
import { Speaker } from '../../lab/speaker.ts'

/** One operation of a history, from its request to its end. */
export interface Invoked<Op> {
  readonly id: number
  readonly op: Op
  readonly isFinal: boolean
  /** The place of its request in the history. */
  readonly began: number
}

/** An operation that succeeded. */
export interface Answered<Op, Value> extends Invoked<Op> {
  readonly value: Value
  /** The place of its response in the history. */
  readonly ended: number
}

/** The operations of a history in the order of their requests, and the answered ones in that of their responses. */
export function operationsIn<Op, Value>(
  history: History<Op, Value>,
): {
  readonly invoked: readonly Invoked<Op>[]
  readonly answered: readonly Answered<Op, Value>[]
} {
  const invoked = new Map<number, Invoked<Op>>()
  const answered: Answered<Op, Value>[] = []
  for (const [at, event] of history.entries()) {
    const { id, client } = event
    const isFinal = client.split('.')[0] === finalReaderId
    if (event.type === 'invoke') invoked.set(id, { id, op: event.op, isFinal, began: at })
    const request = invoked.get(id)
    if (event.type === 'ok' && request !== undefined) {
      answered.push({ ...request, value: event.value, ended: at })
    }
  }
  return { invoked: [...invoked.values()], answered }
}

const english = new Speaker()

export function holds(fact: Fact): Verdict {
  return { is: 'holds', ...english.stated(fact) }
}

export function unknown(by: string, fact: Fact): Verdict {
  return { is: 'unknown', by, ...english.stated(fact) }
}

/** Equal data has equal text. Two equal objects are never the same object, so `===` cannot compare answers. */
export function textOf(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value)
  if (typeof value !== 'object' || value === null) return String(value)
  if (Symbol.iterator in value) return `[${Array.from(value as Iterable<unknown>, textOf).join()}]`
  if (value instanceof Date) return String(value.getTime())
  const fields = Object.entries(value).map(([name, one]) => `${textOf(name)}:${textOf(one)}`)
  return `{${fields.sort().join()}}`
}

const types: Readonly<Record<'number' | 'string[]', (value: unknown) => boolean>> = {
  number: (value) => Number.isFinite(value),
  'string[]': (value) => Array.isArray(value) && value.every((one) => typeof one !== 'object'),
}

/** The verdict on the first answer of another type: a checker can neither pass nor blame what it cannot compare. */
export function notUnderstood(
  by: string,
  answers: readonly Answered<unknown, unknown>[],
  type: keyof typeof types,
): Verdict | undefined {
  const odd = answers.find(({ value }) => !types[type](value))
  if (odd === undefined) return undefined
  const value = textOf(odd.value).slice(0, 60)
  return unknown(by, { say: 'not-understood', id: odd.id, value, type })
}

export function violated(by: string, fact: Fact, ...culprits: { readonly id: number }[]): Verdict {
  return { is: 'violated', by, ...english.stated(fact), operations: culprits.map(({ id }) => id) }
}
