import { unreachable, worded, type WordedFact } from '@lockstep/process'
import { hashText } from '../hash.ts'
import type { Model, Outcome } from '../model.ts'
import { describing } from './description.ts'
import { endingOf, isSameResponse } from './key-value.ts'

/** The content of a register. Two contents are equal if `===` says so. */
export type RegisterContent = string | number | boolean | null

/** A request to a register. */
export type RegisterOp =
  | { readonly type: 'read' }
  | { readonly type: 'write'; readonly value: RegisterContent }
  /** Compare and set: writes `to` if the register has the value `from`. */
  | { readonly type: 'cas'; readonly from: RegisterContent; readonly to: RegisterContent }

/** The response of a register to a read, a write or a compare-and-set. */
export type RegisterValue =
  | { readonly type: 'value'; readonly value: RegisterContent }
  | { readonly type: 'done' }
  | { readonly type: 'swapped'; readonly swapped: boolean }

/** A model of one register with read, write and compare-and-set. */
export function register(
  initial: RegisterContent,
): Model<RegisterOp, RegisterValue, RegisterContent> {
  return {
    init: initial,
    step(state, op, outcome) {
      const [after, response] = apply(state, op)
      return !outcome.known || isSameResponse(outcome.value, response) ? after : undefined
    },
    equal: (a, b) => a === b,
    hash: (state) => hashText(String(state)),
    effect: effectOf,
    overwrites: {
      result(op) {
        if (op.type === 'read') return undefined
        return op.type === 'write' ? op.value : op.to
      },
      isBlind: (op) => op.type === 'write',
    },
    needs: {
      reads(op, response) {
        if (response.type === 'value') return [{ key: '', value: response.value }]
        const swapped = response.type === 'swapped' && response.swapped
        return swapped && op.type === 'cas' ? [{ key: '', value: op.from }] : []
      },
      writes: (op) =>
        op.type === 'read' ? [] : [{ key: '', value: op.type === 'write' ? op.value : op.to }],
    },
    ...describing(requestOf, (value: RegisterValue) =>
      value.type === 'value' ? ['returned', String(value.value)] : endingOf(value),
    ),
  }
}

function apply(
  state: RegisterContent,
  op: RegisterOp,
): readonly [after: RegisterContent, response: RegisterValue] {
  switch (op.type) {
    case 'read':
      return [state, { type: 'value', value: state }]
    case 'write':
      return [op.value, { type: 'done' }]
    case 'cas': {
      const swapped = state === op.from
      return [swapped ? op.to : state, { type: 'swapped', swapped }]
    }
    default:
      return unreachable(op)
  }
}

function effectOf(op: RegisterOp, outcome: Outcome<RegisterValue>): string | undefined {
  switch (op.type) {
    case 'read':
      return undefined
    case 'write':
      return typed(op.value)
    case 'cas': {
      const response = outcome.known ? outcome.value : undefined
      if (response?.type === 'swapped' && !response.swapped) return undefined
      return JSON.stringify([typed(op.from), typed(op.to)])
    }
    default:
      return unreachable(op)
  }
}

/** Writes a value with its type, so that 1 and '1' differ. */
function typed(content: RegisterContent): string {
  return `${typeof content} ${content}`
}

function requestOf(op: RegisterOp): string | WordedFact {
  if (op.type !== 'cas') return op.type === 'write' ? `write ${op.value}` : op.type
  return worded('check.cas', 'cas {from} to {to}', { from: String(op.from), to: String(op.to) })
}
