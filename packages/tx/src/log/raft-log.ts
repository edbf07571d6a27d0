import { type Clock, systemClock } from '@lockstep/process'
import { option } from '@lockstep/process/async'
import type { Decision, DecisionLog, LeaseState, Remembered } from '../core/decision-log.ts'
import { drawOf } from '../core/jitter.ts'
import { checkTxOptions } from '../core/options.ts'
import { Lease } from './lease.ts'
import { readDecision, readSnapshot } from './log-record.ts'
import { TxError } from '../core/tx-error.ts'
import { saveWithRetries, type SharedLogOptions, sharedLogRules } from './shared-log.ts'

/** The outcome of a call to the store of `@lockstep/raft`. */
type Outcome<Value> =
  | { readonly type: 'ok'; readonly value: Value }
  | { readonly type: 'failed' | 'unknown'; readonly text: string }

interface KeyValue {
  readonly value: string
  readonly modRevision: number
}

interface Put {
  readonly type: 'put'
  readonly key: string
  readonly value: string
}

/** The methods of `StoreClient.try` of `@lockstep/raft` that this package uses. */
export interface RaftStore {
  keyValue(key: string): Promise<Outcome<KeyValue | null>>
  range(range: {
    readonly key: string
    readonly end: string
  }): Promise<Outcome<{ readonly kvs: readonly KeyValue[] }>>
  delete(key: string): Promise<Outcome<unknown>>
  txn(txn: {
    readonly compare: readonly {
      readonly key: string
      readonly is: 'equal'
      readonly target: 'modRevision'
      readonly than: number
    }[]
    readonly success: readonly Put[]
  }): Promise<Outcome<{ readonly revision: number; readonly succeeded: boolean }>>
}

/** Options of a `RaftLog`. */
export interface RaftLogOptions extends SharedLogOptions {
  /** A `StoreClient`. */
  readonly store: { readonly try: RaftStore }
}

/** The number of earlier incarnations that the log keeps. */
const incarnationsMax = 1_000
/** An incarnation with a lower number was counted from 1, by an earlier release. */
const drawnMin = 2 ** 32

/**
 * A decision log in a store that Raft replicates. It survives the loss of a minority of its nodes, with
 * their disks.
 *
 * Another process can take over the name of a coordinator, and completes its transactions.
 * The former coordinator cannot commit any more, and its `run` rejects with `taken-over`.
 */
export class RaftLog implements DecisionLog {
  readonly #options: RaftLogOptions
  readonly #lease: Lease
  readonly #removing = new Set<Promise<unknown>>()
  /** The revision that wrote the current incarnation. Each later incarnation has another one. */
  #revision = 0

  constructor(options: RaftLogOptions) {
    checkTxOptions(options, { ...sharedLogRules, store: option.required(option.any) })
    this.#options = options
    this.#lease = new Lease(options.clock ?? systemClock, options)
  }

  get lease(): LeaseState {
    return this.#lease.state
  }

  begin(): Promise<Remembered> {
    return this.#lease.acquire({
      version: async () =>
        valueOf(await this.#options.store.try.keyValue(this.#leaseKey))?.modRevision ?? 0,
      begin: (version) => this.#begin(version),
      renew: async () => valueOf(await this.#write(this.#leaseKey, '')).succeeded,
    })
  }

  async #begin(version: number): Promise<Remembered | undefined> {
    const store = this.#options.store.try
    const known = valueOf(await store.keyValue(this.#incarnationsKey))
    const incarnations = parseIncarnations(known?.value)
    const incarnation = drawIncarnation(incarnations, this.#options.clock ?? systemClock)
    const value = JSON.stringify([...incarnations, incarnation].slice(-incarnationsMax))
    // Each new incarnation writes the lease. So an unchanged lease means unchanged incarnations.
    const written = valueOf(
      await store.txn({
        compare: [{ key: this.#leaseKey, is: 'equal', target: 'modRevision', than: version }],
        success: [
          { type: 'put', key: this.#incarnationsKey, value },
          { type: 'put', key: this.#leaseKey, value: '' },
        ],
      }),
    )
    if (!written.succeeded) return undefined
    this.#revision = written.revision
    // The earlier incarnation can save nothing any more, so this is everything that it decided.
    const prefix = this.#decisionKey('')
    const { kvs } = valueOf(await store.range({ key: prefix, end: `${prefix.slice(0, -1)}0` }))
    return {
      life: incarnation,
      lives: incarnations,
      decisions: kvs.map((one) => readDecision(JSON.parse(one.value))),
    }
  }

  save(decision: Decision): Promise<void> {
    const key = this.#decisionKey(decision.transaction)
    // Every attempt belongs to this incarnation, even if this object begins another one meanwhile.
    const revision = this.#revision
    return saveWithRetries(this.#options, this.#lease.ending, async () => {
      const outcome = await this.#write(key, JSON.stringify(decision), revision)
      if (outcome.type === 'ok') return outcome.value.succeeded ? 'saved' : 'fenced'
      const error = new TxError('outcome-unknown', outcome.text)
      return { error, maybeApplied: outcome.type === 'unknown' }
    })
  }

  remove(transaction: string): void {
    // A lost removal only makes the next incarnation recheck finished participants.
    const removing = this.#options.store.try.delete(this.#decisionKey(transaction))
    this.#removing.add(removing)
    void removing.then(() => this.#removing.delete(removing))
  }

  /** Waits for pending removals. The client of the store stays open. */
  async close(): Promise<void> {
    await this.#lease.end()
    await Promise.all(this.#removing)
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  get #leaseKey(): string {
    return `lockstep/tx/${this.#options.name}/lease`
  }

  get #incarnationsKey(): string {
    return `lockstep/tx/${this.#options.name}/lives`
  }

  #decisionKey(transaction: string): string {
    return `lockstep/tx/${this.#options.name}/decision/${transaction}`
  }

  /** Writes a key unless another incarnation has begun. */
  #write(
    key: string,
    value: string,
    revision: number = this.#revision,
  ): Promise<Outcome<{ readonly revision: number; readonly succeeded: boolean }>> {
    const than = { is: 'equal', target: 'modRevision', than: revision } as const
    return this.#options.store.try.txn({
      compare: [{ key: this.#incarnationsKey, ...than }],
      success: [{ type: 'put', key, value }],
    })
  }
}

/**
 * Each incarnation is random. A counter would repeat transaction ids after the store was restored from a backup,
 * and in two applications with one coordinator name. Participants would take new branches for ones that have ended.
 */
function drawIncarnation(known: readonly string[], clock: Clock): string {
  let number = drawnMin + Math.floor(drawOf(clock, 'life') * 2 ** 42)
  while (known.includes(`r${number}`)) number++
  return `r${number}`
}

function valueOf<Value>(outcome: Outcome<Value>): Value {
  if (outcome.type === 'ok') return outcome.value
  throw new TxError('log-failed', `the decision log does not answer: ${outcome.text}`)
}

function parseIncarnations(text: string | undefined): readonly string[] {
  return text === undefined ? [] : readSnapshot({ lives: JSON.parse(text), decisions: [] }).lives
}
