import * as v from 'valibot'
import type { Decision } from '../core/decision-log.ts'
import { readStored } from '../core/stored-value.ts'

/** One record of an append-only log. */
export type LogRecord =
  | { readonly type: 'life'; readonly life: string }
  | { readonly type: 'decision'; readonly decision: Decision }
  | { readonly type: 'removed'; readonly transaction: string }

/** A snapshot that replaces all earlier records. */
export interface LogSnapshot {
  readonly lives: readonly string[]
  readonly decisions: readonly Decision[]
}

const end = v.picklist(['committed', 'rolled-back', 'open', 'unknown'])
const branch = v.strictObject({
  resource: v.string(),
  kind: v.exactOptional(v.picklist(['xa', 'at', 'tcc', 'saga', 'last'])),
  id: v.string(),
  evidence: v.string(),
})
const decision: v.GenericSchema<Decision> = v.strictObject({
  transaction: v.string(),
  branches: v.array(branch),
  last: v.exactOptional(branch),
  ends: v.exactOptional(v.record(v.string(), end)),
})
const record: v.GenericSchema<LogRecord> = v.variant('type', [
  v.strictObject({ type: v.literal('life'), life: v.string() }),
  v.strictObject({ type: v.literal('decision'), decision }),
  v.strictObject({ type: v.literal('removed'), transaction: v.string() }),
])
const snapshot: v.GenericSchema<LogSnapshot> = v.strictObject({
  lives: v.array(v.string()),
  decisions: v.array(decision),
})

/**
 * Parses a stored record.
 *
 * @throws {TxError} `log-unreadable`.
 */
export function readRecord(input: unknown): LogRecord {
  return read(record, input)
}

/**
 * Parses a stored snapshot. Nothing was saved before the first one.
 *
 * @throws {TxError} `log-unreadable`.
 */
export function readSnapshot(input: unknown): LogSnapshot {
  return input === undefined ? { lives: [], decisions: [] } : read(snapshot, input)
}

/**
 * Parses a stored decision.
 *
 * @throws {TxError} `log-unreadable`.
 */
export function readDecision(input: unknown): Decision {
  return read(decision, input)
}

function read<Value>(schema: v.GenericSchema<Value>, input: unknown): Value {
  return readStored('the decision log', schema, input)
}
