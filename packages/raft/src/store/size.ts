import { unreachable } from '@lockstep/process'
import { textBytes } from '@lockstep/process/validation'
import type { Change, KeyValue } from './key-value.ts'
import type { Compare, StoreOp, StoreValue, TxnOp, TxnStep, TxnStepResult } from './operation.ts'

/** About how many bytes an operation takes on the wire. */
export function opBytes(op: StoreOp | TxnStep): number {
  switch (op.type) {
    case 'put':
      return textBytes(op.key) + textBytes(op.value ?? '')
    case 'cas':
      return textBytes(op.key) + textBytes(op.from ?? '') + textBytes(op.to)
    case 'increment':
      return 16 + textBytes(op.key)
    case 'get':
    case 'delete':
      return textBytes(op.key)
    case 'range':
    case 'delete-range':
      return 64 + textBytes(op.key) + textBytes(op.end ?? '')
    case 'txn':
      return txnBytes(op)
    case 'compact':
    case 'grant':
    case 'revoke':
    case 'keep-alive':
    case 'time-to-live':
    case 'leases':
      return 16
    default:
      return unreachable(op)
  }
}

/** About how many bytes an answer takes on the wire. */
export function valueBytes(value: StoreValue | TxnStepResult): number {
  switch (value.type) {
    case 'range':
      return value.kvs.reduce((sum, kv) => sum + kvBytes(kv), 32)
    case 'txn':
      return value.results.reduce((sum, result) => sum + valueBytes(result), 32)
    case 'put':
      return 16 + kvBytes(value.prevKv ?? null)
    case 'delete-range':
      return (value.prevKvs ?? []).reduce((sum, kv) => sum + kvBytes(kv), 24)
    case 'value':
      return 16 + textBytes(value.value ?? '')
    case 'time-to-live':
      return (value.keys ?? []).reduce((sum, key) => sum + 4 + textBytes(key), 32)
    case 'leases':
      return 16 + leaseIdBytesMax * value.leases.length
    case 'done':
    case 'deleted':
    case 'swapped':
    case 'increment':
    case 'compact':
    case 'grant':
    case 'revoke':
    case 'keep-alive':
    case 'refused':
      return 24
    default:
      return unreachable(value)
  }
}

/** About how many bytes a key with its value takes in a message. */
export function kvBytes(kv: KeyValue | null): number {
  return kv === null ? 1 : headBytes + textBytes(kv.key) + textBytes(kv.value)
}

/** About how many bytes a change takes in a message. */
export function changeBytes({ before, after }: Change): number {
  return 24 + kvBytes(before) + kvBytes(after)
}

/** The most bytes that the id of a lease takes in a message. */
export const leaseIdBytesMax = 9

/** The numbers of a key with its value. */
const headBytes = 48

/** About how many bytes of memory a key with its value takes. A character counts as one. */
export function heldKvBytes(kv: KeyValue | null): number {
  return kv === null ? 1 : headBytes + kv.key.length + kv.value.length
}

/** About how many bytes of memory a change takes. */
export function heldChangeBytes({ before, after }: Change): number {
  return 24 + heldKvBytes(before) + heldKvBytes(after)
}

function txnBytes({ compare, success, failure }: TxnOp): number {
  let bytes = 32
  for (const one of compare) bytes += compareBytes(one)
  for (const step of success) bytes += 32 + opBytes(step)
  for (const step of failure) bytes += 32 + opBytes(step)
  return bytes
}

function compareBytes({ key, end, than }: Compare): number {
  return (
    48 + textBytes(key) + textBytes(end ?? '') + (typeof than === 'string' ? textBytes(than) : 8)
  )
}
