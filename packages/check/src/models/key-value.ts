import { unreachable, worded, type WordedFact } from '@lockstep/process'
import { hashText } from '../hash.ts'
import type { Cell, Model, Outcome } from '../model.ts'
import { describing, type Ending, labelOf } from './description.ts'

/** A request to a key-value store. */
export type KvOp =
  | { readonly type: 'get'; readonly key: string }
  | { readonly type: 'put'; readonly key: string; readonly value: string }
  | { readonly type: 'delete'; readonly key: string }
  /** Compare-and-set: writes `to` if the key's value is `from`. `null` means a missing key. */
  | {
      readonly type: 'cas'
      readonly key: string
      readonly from: string | null
      readonly to: string
    }

/** The response of a key-value store to a get, a put, a delete or a compare-and-set. */
export type KvValue =
  /** `null` if the key is missing. */
  | { readonly type: 'value'; readonly value: string | null }
  | { readonly type: 'done' }
  | { readonly type: 'deleted'; readonly existed: boolean }
  | { readonly type: 'swapped'; readonly swapped: boolean }

/** A key-value store that is empty at first. Each key is checked separately, so the state is the value of one key. */
export const keyValue: Model<KvOp, KvValue, string | null> = {
  init: null,
  step: (state, op, outcome) =>
    !outcome.known || isSameResponse(outcome.value, responseTo(state, op))
      ? valueAfter(state, op)
      : undefined,
  equal: (a, b) => a === b,
  hash: (state) => (state === null ? 0 : hashText(state)),
  partition: { noun: 'key', of: ({ key }) => key },
  effect: effectOf,
  overwrites: {
    result: valueWrittenBy,
    isBlind: (op, outcome) => op.type === 'put' || (op.type === 'delete' && !outcome.known),
  },
  needs: { reads: kvReads, writes: kvWrites },
  ...describing(requestOf, endingOf),
}

/** Returns the value of the key after an operation, and the response. */
export function applyKv(
  state: string | null,
  op: KvOp,
): readonly [after: string | null, response: KvValue] {
  return [valueAfter(state, op), responseTo(state, op)]
}

function valueAfter(state: string | null, op: KvOp): string | null {
  if (op.type === 'put') return op.value
  if (op.type === 'delete') return null
  return op.type === 'cas' && state === op.from ? op.to : state
}

function responseTo(state: string | null, op: KvOp): KvValue {
  switch (op.type) {
    case 'get':
      return { type: 'value', value: state }
    case 'put':
      return { type: 'done' }
    case 'delete':
      return { type: 'deleted', existed: state !== null }
    case 'cas':
      return { type: 'swapped', swapped: state === op.from }
    default:
      return unreachable(op)
  }
}

/** The key's value that a response implies. */
export function kvReads(op: KvOp, response: KvValue): readonly Cell[] {
  const { key } = op
  if (response.type === 'value') return [{ key, value: response.value }]
  if (response.type === 'deleted') return response.existed ? [] : [{ key, value: null }]
  const swapped = response.type === 'swapped' && response.swapped
  return swapped && op.type === 'cas' ? [{ key, value: op.from }] : []
}

/** The cells that an operation may write. */
export function kvWrites(op: KvOp): readonly Cell[] {
  return op.type === 'get' ? [] : [{ key: op.key, value: valueWrittenBy(op) }]
}

function valueWrittenBy(op: KvOp): string | null | undefined {
  if (op.type === 'get') return undefined
  if (op.type === 'delete') return null
  return op.type === 'put' ? op.value : op.to
}

type Response = KvValue | { readonly type: 'value'; readonly value: unknown }

/** Compares two responses of a key or of a register. */
export function isSameResponse(a: Response, b: Response): boolean {
  if (a.type === 'value') return b.type === 'value' && a.value === b.value
  if (a.type === 'deleted') return b.type === 'deleted' && a.existed === b.existed
  if (a.type === 'swapped') return b.type === 'swapped' && a.swapped === b.swapped
  return a.type === b.type
}

/** Names the effect of an operation, as `Model.effect` does. */
export function effectOf(op: KvOp, outcome: Outcome<KvValue>): string | undefined {
  const response = outcome.known ? outcome.value : undefined
  switch (op.type) {
    case 'get':
      return undefined
    case 'put':
      return `put ${op.value}`
    case 'delete':
      return response?.type === 'deleted' && !response.existed ? undefined : 'delete'
    case 'cas':
      if (response?.type === 'swapped' && !response.swapped) return undefined
      return JSON.stringify([op.from, op.to])
    default:
      return unreachable(op)
  }
}

/** Describes a request for the evidence of a violation. */
export function requestOf(op: KvOp): string | WordedFact {
  if (op.type !== 'cas') return op.type === 'put' ? `put ${op.value}` : op.type
  return worded('check.cas', 'cas {from} to {to}', { from: labelOf(op.from), to: labelOf(op.to) })
}

/** Classifies a response for the evidence of a violation. */
export function endingOf(value: KvValue): Ending {
  if (value.type === 'value') return ['returned', labelOf(value.value)]
  if (value.type === 'deleted') return [value.existed ? 'found' : 'missing']
  return value.type === 'swapped' ? [value.swapped ? 'swapped' : 'not-swapped'] : ['done']
}
