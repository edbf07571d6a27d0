import { assert, type Milliseconds, unreachable } from '@lockstep/process'
import { LockstepError, messageOf } from '@lockstep/process/async'
import { entriesOf } from '@lockstep/process/internal'
import * as v from 'valibot'
import { readStored } from '../core/stored-value.ts'
import { joinTypes, splitTypes, type Types, typesSchema } from '../core/typed-values.ts'
import type { RecordStore } from '../log/recorded-decisions.ts'
import { transactionOver } from '../core/tx-error.ts'

/** The logged state of an unfinished saga. */
export interface UnfinishedSaga {
  readonly id: string
  /** The name of its definition. */
  readonly saga: string
  readonly input: unknown
  /** The results of the completed steps. */
  readonly results: Readonly<Record<string, unknown>>
  /** The decision to compensate the saga, once there is one. */
  readonly undoing?: {
    /** The message of the error that was the reason. */
    readonly why: string
    /** The steps that must still be compensated. */
    readonly left: readonly string[]
  }
}

/** An unfinished saga, with what only the engine needs. The logs of earlier releases lack both fields. */
export interface LoggedSaga extends UnfinishedSaga {
  readonly timeoutMs?: Milliseconds
  /** The steps that may have begun, and are not done. */
  readonly inFlight?: readonly string[]
}

/** An unfinished saga in a snapshot. Its input and its results are JSON. */
interface SavedSaga extends LoggedSaga {
  readonly types?: Types
  readonly resultTypes?: Types
}

/**
 * One record of the log of the sagas. A step begins only after a durable record has it among `next`, so
 * the log knows what may need compensation even if the definition changes. A store gets an input or a result as JSON,
 * and must keep the `types` beside it.
 */
export type SagaRecord =
  | {
      readonly type: 'begun'
      readonly id: string
      readonly saga: string
      readonly input: unknown
      readonly types?: Types
      readonly timeoutMs?: Milliseconds
      readonly next?: readonly string[]
    }
  | {
      readonly type: 'done'
      readonly id: string
      readonly step: string
      readonly result: unknown
      readonly types?: Types
      readonly next?: readonly string[]
    }
  | { readonly type: 'resumed'; readonly id: string; readonly next: readonly string[] }
  | {
      readonly type: 'undoing'
      readonly id: string
      readonly why: string
      readonly steps: readonly string[]
    }
  | { readonly type: 'undone'; readonly id: string; readonly step: string }
  | { readonly type: 'ended'; readonly id: string }

/** A durable store for saga records. */
export interface SagaStore extends RecordStore<SagaRecord, readonly UnfinishedSaga[]> {
  /**
   * Six letters and digits that stay the same for this store. With it, `hasEnded` does not answer for the sagas
   * of an engine that has the same name and another store.
   */
  readonly id?: string
}

const names = v.array(v.string())
const optionalTypes = v.exactOptional(typesSchema)
const record: v.GenericSchema<SagaRecord> = v.variant('type', [
  v.strictObject({
    type: v.literal('begun'),
    id: v.string(),
    saga: v.string(),
    input: v.unknown(),
    types: optionalTypes,
    timeoutMs: v.exactOptional(v.number()),
    next: v.exactOptional(names),
  }),
  v.strictObject({
    type: v.literal('done'),
    id: v.string(),
    step: v.string(),
    result: v.unknown(),
    types: optionalTypes,
    next: v.exactOptional(names),
  }),
  v.strictObject({ type: v.literal('resumed'), id: v.string(), next: names }),
  v.strictObject({ type: v.literal('undoing'), id: v.string(), why: v.string(), steps: names }),
  v.strictObject({ type: v.literal('undone'), id: v.string(), step: v.string() }),
  v.strictObject({ type: v.literal('ended'), id: v.string() }),
])
const snapshot: v.GenericSchema<readonly SavedSaga[]> = v.array(
  v.strictObject({
    id: v.string(),
    saga: v.string(),
    input: v.unknown(),
    // `v.record` would drop the result of a step called 'prototype'.
    results: v.custom<UnfinishedSaga['results']>((one) => typeof one === 'object' && one !== null),
    types: optionalTypes,
    resultTypes: optionalTypes,
    timeoutMs: v.exactOptional(v.number()),
    inFlight: v.exactOptional(names),
    undoing: v.exactOptional(v.strictObject({ why: v.string(), left: names })),
  }),
)

/** A snapshot replaces the log after this many records. */
const compactAfter = 1_000

/** The log failed. It is unknown whether it holds the last record. */
export class SagaLogFailure extends LockstepError<'log-failed'> {
  override readonly name = 'SagaLogFailure'

  constructor(cause: unknown) {
    const text = `the saga log failed: ${messageOf(cause)}`
    super('log-failed', text, { kind: 'unavailable', maybeApplied: true, cause })
  }
}

/** The sagas that have not ended, as the log knows them. */
export class SagaLog {
  readonly #store: SagaStore
  readonly #sagas = new Map<string, LoggedSaga>()
  #records = 0

  /** @throws {TxError} `log-unreadable`. */
  constructor(store: SagaStore) {
    this.#store = store
    const { snapshot: saved = [] } = store.saved
    for (const { types, resultTypes, results, ...saga } of read(snapshot, saved))
      this.#sagas.set(saga.id, {
        ...joinTypes(saga, types),
        results: joinTypes(results, resultTypes),
      })
    for (const entry of entriesOf(store.saved)) this.#apply(restoredRecord(read(record, entry)))
  }

  get sagas(): readonly LoggedSaga[] {
    return [...this.#sagas.values()]
  }

  get count(): number {
    return this.#sagas.size
  }

  has(id: string): boolean {
    return this.#sagas.has(id)
  }

  /** A saga's logged state. It must not have ended. */
  saga(id: string): LoggedSaga {
    const saga = this.#sagas.get(id)
    if (saga === undefined) throw transactionOver(id)
    return saga
  }

  /**
   * Resolves once the record is durable.
   *
   * @throws {SagaLogFailure}
   */
  async write(one: SagaRecord): Promise<void> {
    if (one.type !== 'begun') assertFollows(this.#sagas.get(one.id), one)
    this.#apply(one)
    const written = this.#store.append(storedRecord(one))
    if (this.#records >= Math.max(compactAfter, 4 * this.#sagas.size)) {
      this.#records = 0
      this.#store.compact(this.sagas.map(savedSaga))
    }
    try {
      await written
    } catch (cause) {
      throw new SagaLogFailure(cause)
    }
  }

  close(): Promise<void> {
    return this.#store.close()
  }

  #apply(one: SagaRecord): void {
    this.#records++
    const { id } = one
    if (one.type === 'begun') {
      const { type: _, next: inFlight = [], ...saga } = one
      this.#sagas.set(id, { ...saga, results: {}, inFlight })
      return
    }
    const saga = this.#sagas.get(id)
    if (saga === undefined) return
    if (one.type === 'ended') this.#sagas.delete(id)
    else this.#sagas.set(id, applyRecord(saga, one))
  }
}

/**
 * Asserts the order of records: forward steps, at most one decision to compensate, then only compensations.
 * Records read from the store are never asserted.
 */
function assertFollows(saga: UnfinishedSaga | undefined, one: SagaRecord): void {
  assert(saga !== undefined, 'a saga has no record after its end')
  const { results, undoing } = saga
  if (one.type === 'done') {
    assert(undoing === undefined, 'no step is done after the decision to compensate')
    assert(!Object.hasOwn(results, one.step), 'a step is done once')
  }
  if (one.type === 'undoing') assert(undoing === undefined, 'a saga decides to compensate once')
  if (one.type === 'undone')
    assert(
      undoing?.left.includes(one.step) === true,
      'a step is compensated once, after the decision',
    )
}

/** Applies a record to a saga's state. */
export function applyRecord(
  saga: LoggedSaga,
  one: Exclude<SagaRecord, { type: 'begun' | 'ended' }>,
): LoggedSaga {
  const { inFlight = [] } = saga
  switch (one.type) {
    case 'done':
      return {
        ...saga,
        results: { ...saga.results, [one.step]: one.result },
        inFlight: [...inFlight.filter((step) => step !== one.step), ...(one.next ?? [])],
      }
    case 'resumed':
      return { ...saga, inFlight: [...inFlight, ...one.next] }
    case 'undoing':
      return { ...saga, undoing: { why: one.why, left: one.steps } }
    case 'undone': {
      const { why = '', left = [] } = saga.undoing ?? {}
      return { ...saga, undoing: { why, left: left.filter((step) => step !== one.step) } }
    }
    default:
      return unreachable(one)
  }
}

function storedRecord(one: SagaRecord): SagaRecord {
  if (one.type !== 'begun' && one.type !== 'done') return one
  const [json, beside] = splitTypes(
    one.type === 'begun' ? { input: one.input } : { result: one.result },
  )
  return { ...one, ...json, ...beside }
}

function restoredRecord(one: SagaRecord): SagaRecord {
  if (one.type !== 'begun' && one.type !== 'done') return one
  const { types, ...json } = one
  return joinTypes(json, types)
}

function savedSaga(saga: LoggedSaga): SavedSaga {
  const [input, beside] = splitTypes({ input: saga.input })
  const [results, { types }] = splitTypes(saga.results)
  return { ...saga, ...input, ...beside, results, ...(types && { resultTypes: types }) }
}

function read<Value>(schema: v.GenericSchema<Value>, input: unknown): Value {
  return readStored('the saga log', schema, input)
}
