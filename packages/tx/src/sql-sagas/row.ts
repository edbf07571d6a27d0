/** One saga as its table holds it. */
import type { TextRow } from '@lockstep/drivers'
import type { Milliseconds } from '@lockstep/process'
import * as v from 'valibot'
import { readStored } from '../core/stored-value.ts'
import { TxError } from '../core/tx-error.ts'
import { restoredInbox, restoredOrigin, restoredProgress } from './typed-columns.ts'

/** A `waiting` saga has no owner, and is claimed when it is due. */
export const storedStates = ['running', 'waiting', 'compensating', 'done', 'undone'] as const
export type StoredState = (typeof storedStates)[number]

/** A saga's immutable fields. */
export interface Origin {
  readonly saga: string
  readonly steps: readonly string[]
  readonly signals: readonly string[]
  readonly input: unknown
  readonly timeoutMs?: Milliseconds
}

/** The latest failure of a step, or of its compensation. */
export interface SagaFailure {
  readonly step: string
  /** The message of the error. */
  readonly error: string
  /** The number of consecutive failures. */
  readonly attempts: number
}

/** The fields that only the owner writes. Times are those of the wall clock. */
export interface Progress {
  readonly startedAt: Milliseconds
  /** By step. Once the saga is done, as its caller gets them. */
  readonly results: Readonly<Record<string, unknown>>
  readonly inFlight: readonly string[]
  readonly undoing?: { readonly why: string; readonly left: readonly string[] }
  /** When each step that sleeps or waits is due. */
  readonly wakes: readonly (readonly [step: string, at: Milliseconds])[]
  readonly failure?: SagaFailure
}

/** The fields that other processes write: requests to the owner. */
export interface Inbox {
  readonly signals: readonly (readonly [step: string, value: unknown])[]
  readonly isCancelled: boolean
  /** Counts the requests to retry a failing step immediately. */
  readonly retries: number
}

export const emptyInbox: Inbox = { signals: [], isCancelled: false, retries: 0 }

/** The fields that an owner's write changes. */
export interface RowUpdate {
  readonly state: StoredState
  /** When a waiting saga wakes, or when an ended one ended. */
  readonly due: Milliseconds
  readonly progress: Progress
}

export interface SagaRow extends RowUpdate {
  readonly id: string
  /** The prefix of its steps' keys. No other saga has it, even under the same id. */
  readonly run: string
  readonly plan: string
  readonly origin: Origin
  /** The incarnation of the process that runs it, or empty. */
  readonly owner: string
  /** Grows with each change of the owner or the progress. */
  readonly version: number
  readonly inbox: Inbox
  /** The inbox's version, which grows with each change. The name is that of its column. */
  readonly pokes: number
}

export function hasEnded({ state }: Pick<RowUpdate, 'state'>): boolean {
  return state === 'done' || state === 'undone'
}

/** A due time that is in the past despite any clock skew, and keeps waiting sagas in the order of their arrival. */
export function dueImmediately(arrivedAt: Milliseconds): Milliseconds {
  return Math.max(0, arrivedAt - 2 ** 40)
}

const idMax = 191

/**
 * Encodes an id in characters that every database compares exactly.
 *
 * @throws {TxError} `invalid-option`.
 */
export function storedId(id: string): string {
  const escape = (unit: string): string => `%${unit.charCodeAt(0).toString(16).padStart(4, '0')}`
  const stored = typeof id === 'string' ? id.replace(/[^ -$&-~]| $/g, escape) : ''
  if (stored !== '' && stored.length <= idMax) return stored
  const text = `the id of a saga is a string with 1 to ${idMax} characters of ASCII. Each other character counts as 5`
  throw new TxError('invalid-option', text)
}

export function idOf(stored: string): string {
  return stored.replace(/%([\da-f]{4})/g, (_, hex: string) =>
    String.fromCharCode(Number.parseInt(hex, 16)),
  )
}

const names = v.array(v.string())
const count = v.pipe(v.string(), v.transform(Number), v.number())
const json = <Value>(schema: v.GenericSchema<Value>) => v.pipe(v.string(), v.parseJson(), schema)

const origin: v.GenericSchema<Origin> = v.strictObject({
  saga: v.string(),
  steps: names,
  signals: names,
  input: v.unknown(),
  timeoutMs: v.exactOptional(v.number()),
})
const progress: v.GenericSchema<Progress> = v.strictObject({
  startedAt: v.number(),
  // `v.record` would drop the result of a step called 'prototype'.
  results: v.custom<Progress['results']>((one) => typeof one === 'object' && one !== null),
  inFlight: names,
  undoing: v.exactOptional(v.strictObject({ why: v.string(), left: names })),
  wakes: v.array(v.strictTuple([v.string(), v.number()])),
  failure: v.exactOptional(
    v.strictObject({ step: v.string(), error: v.string(), attempts: v.number() }),
  ),
})
const inbox: v.GenericSchema<Inbox> = v.strictObject({
  signals: v.array(v.strictTuple([v.string(), v.unknown()])),
  isCancelled: v.boolean(),
  retries: v.number(),
})
const row = v.object({
  id: v.pipe(v.string(), v.transform(idOf)),
  run: v.string(),
  plan: v.string(),
  origin: v.pipe(json(origin), v.transform(restoredOrigin)),
  state: v.picklist(storedStates),
  due: count,
  progress: v.pipe(json(progress), v.transform(restoredProgress)),
  owner: v.string(),
  version: count,
  inbox: v.pipe(json(inbox), v.transform(restoredInbox)),
  pokes: count,
})

/** @throws {TxError} `log-unreadable`. */
export function readRow(found: TextRow): SagaRow {
  return readStored(
    `the saga '${found['id']}'`,
    row as v.GenericSchema as v.GenericSchema<SagaRow>,
    found,
  )
}
