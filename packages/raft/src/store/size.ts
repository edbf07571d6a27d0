import { unreachable } from '@lockstep/process'
import { textBytes } from '@lockstep/process/validation'
import { heldTextBytes, heldValueBytes } from './held-bytes.ts'
import type { Change, KeyValue } from './key-value.ts'
import type { MemberUrls } from './members.ts'
import type {
  Compare,
  RangeOp,
  StoreOp,
  StoreValue,
  TxnOp,
  TxnStep,
  TxnStepResult,
} from './operation.ts'
import { valueHeldBytes, valueLength } from './packed-value.ts'

/**
 * A command's size for the entry limit. Bytes are stored as Latin-1 characters, which count as one each,
 * although those from 128 on take two on the wire.
 */
export function commandBytes(op: StoreOp): number {
  return opBytes(op, storedBytes)
}

/** The bytes of a string in an entry. */
export function storedBytes(text: string): number {
  const { length } = text
  let bytes = length
  for (let at = text.search(/[\u0100-\uffff]/); at >= 0 && at < length; at++) {
    const unit = text.charCodeAt(at)
    // Each half of a surrogate pair takes two bytes.
    if (unit > 0xff) bytes += unit < 0x800 || unit >> 11 === 0x1b ? 1 : 2
  }
  return bytes
}

type Measure = (text: string) => number

/** The approximate wire size of an operation. `measure` gives the size of a string. */
export function opBytes(op: StoreOp | TxnStep, measure: Measure = textBytes): number {
  switch (op.type) {
    case 'put':
      return measure(op.key) + measure(op.value ?? '')
    case 'cas':
      return measure(op.key) + measure(op.from ?? '') + measure(op.to)
    case 'increment':
      return 16 + measure(op.key)
    case 'get':
    case 'delete':
      return measure(op.key)
    case 'range':
    case 'delete-range':
      return 64 + measure(op.key) + measure(op.end ?? '')
    case 'txn':
      return txnBytes(op, measure)
    case 'compact':
    case 'grant':
    case 'revoke':
    case 'keep-alive':
    case 'time-to-live':
    case 'leases':
    case 'alarm':
      return 16
    case 'publish':
      return memberBytes(op.member)
    default:
      return unreachable(op)
  }
}

/** The approximate wire size of a result. */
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

/** The approximate wire size of a key-value pair. */
export function kvBytes(kv: KeyValue | null): number {
  return kv === null ? 1 : headBytes + textBytes(kv.key) + textBytes(kv.value)
}

/** The approximate size of a key in a range response. */
export function kvResponseBytes(kv: KeyValue, { keysOnly }: RangeOp): number {
  return keysOnly === true ? headBytes + textBytes(kv.key) : kvBytes(kv)
}

/** The approximate wire size of a change. */
export function changeBytes({ before, after }: Change): number {
  return 24 + kvBytes(before) + kvBytes(after)
}

/** The approximate wire size of a member's URLs. */
export function memberBytes(member: MemberUrls): number {
  return textBytes(JSON.stringify(member))
}

/** The maximum wire size of a lease ID. */
export const leaseIdBytesMax = 9

/** The size of a key-value pair's numeric fields. */
const headBytes = 48

/** How the quota measures keys and values. */
export interface Unit {
  readonly ofKey: Measure
  readonly ofValue: Measure
  /** The approximate size of a key-value pair in the store. */
  readonly ofKv: (kv: KeyValue | null) => number
}

/** The approximate size of a key-value pair in memory or on disk, whichever is larger. */
export function kvMemoryBytes(kv: KeyValue | null): number {
  return kv === null ? 1 : headBytes + heldTextBytes(kv.key) + valueHeldBytes(kv)
}

export const inBytes: Unit = { ofKey: heldTextBytes, ofValue: heldValueBytes, ofKv: kvMemoryBytes }

/** The unit of logs before version 5, whose entries must do what they first did. */
export const inCharacters: Unit = {
  ofKey: (key) => key.length,
  ofValue: (value) => value.length,
  ofKv: (kv) => (kv === null ? 1 : headBytes + kv.key.length + valueLength(kv)),
}

/** The approximate memory size of a change. */
export function changeMemoryBytes({ before, after }: Change, unit: Unit = inBytes): number {
  return replacedBytesOf(before, unit) + unit.ofKv(after)
}

/** The approximate memory that a change retains beyond the current keys. `before` is the superseded version. */
export function replacedBytesOf(before: KeyValue | null, unit: Unit): number {
  return 24 + unit.ofKv(before)
}

function txnBytes({ compare, success, failure }: TxnOp, measure: Measure): number {
  let bytes = 32
  for (const one of compare) bytes += compareBytes(one, measure)
  for (const step of success) bytes += 32 + opBytes(step, measure)
  for (const step of failure) bytes += 32 + opBytes(step, measure)
  return bytes
}

function compareBytes({ key, end, than }: Compare, measure: Measure): number {
  return 48 + measure(key) + measure(end ?? '') + (typeof than === 'string' ? measure(than) : 8)
}
