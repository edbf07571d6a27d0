// Over 450 lines: every operation of the store, each with all that it changes.
import { type Milliseconds, unreachable } from '@lockstep/process'
import { isWhole } from '@lockstep/process/validation'
import type { Limits } from '../core/limits.ts'
import type { StateMachine } from '../core/state-machine.ts'
import { type StoreLimits, storeLimitsOf } from './config.ts'
import { storeFormat, type StoreState } from './format.ts'
import { History, type SavedHistory } from './history.ts'
import { type Change, type KeyValue, keyOf, type Revision } from './key-value.ts'
import { Keys, type KeyTable, kvsOf } from './keys.ts'
import { type Lease, Leases, type LeaseTable } from './leases.ts'
import type {
  Compare,
  DeleteRangeStep,
  KvValue,
  PutStep,
  RangeOp,
  ReadOp,
  RefusalCode,
  Refused,
  StoreOp,
  StoreValue,
  TimeToLive,
  TxnOp,
  TxnResult,
  TxnStep,
  TxnStepResult,
} from './operation.ts'
import { excessOfConditions, excessOfSteps, limitBehind } from './limits.ts'
import { keysIn, readRange } from './read-range.ts'
import { heldKvBytes, leaseIdBytesMax, valueBytes } from './size.ts'
import { holds, stepsTaken, wrongWith, wrongWithStep } from './txn.ts'

/** The longest lease: nine billion seconds. */
const ttlMaxMs = 9e12
/**
 * The most changes that one write removes from the history. Most writes add fewer, so compaction
 * keeps up.
 */
const forgetMax = 4

const done: KvValue = { type: 'done' }
const deleted: KvValue = { type: 'deleted', existed: true }
const notThere: KvValue = { type: 'deleted', existed: false }
const swapped: KvValue = { type: 'swapped', swapped: true }
const notSwapped: KvValue = { type: 'swapped', swapped: false }
const missing: KvValue = { type: 'value', value: null }

/** About how many bytes a store holds in its keys with their values, and in its history. */
export interface StoreBytes {
  readonly keys: number
  readonly history: number
}

/**
 * Keys, values and their past. It behaves as etcd's store does (version 3.4), with errors of its
 * own.
 *
 * One counter, the revision, orders all changes. Past revisions can be read and watched, back to
 * the one that was compacted. To write an existing key takes the same number of steps for any
 * number of keys. A new key takes a walk down a tree. `save` costs nothing at once.
 */
export class Store implements StateMachine<StoreOp, StoreValue, StoreState, ReadOp> {
  readonly format: typeof storeFormat = storeFormat
  readonly limits: Limits
  readonly #keys: Keys = new Keys()
  readonly #history: History = new History()
  readonly #leases: Leases = new Leases()
  #limits: StoreLimits
  #revision: Revision = 1
  #compacted: Revision = 0
  #now: Milliseconds = 0
  /** Whether the next revision has begun: something was written under it. */
  #isWriting = false
  /** `undefined` after `restore`, until somebody asks. */
  #keyBytes: number | undefined = 0

  constructor(limits: StoreLimits) {
    this.limits = storeLimitsOf(limits)
    this.#limits = limits
  }

  /** Goes on under the limits in the log. */
  useLimits(limits: Limits): void {
    this.#limits = storeLimitsOf(limits)
  }

  /** How many keys there are. */
  get size(): number {
    return this.#keys.size
  }

  /**
   * The bytes of the store. They are counted once after `restore`, and kept up to date from then
   * on.
   */
  get bytes(): StoreBytes {
    if (this.#keyBytes === undefined) {
      this.#keyBytes = 0
      for (const kv of kvsOf(this.#keys.table)) this.#keyBytes += heldKvBytes(kv)
    }
    return { keys: this.#keyBytes, history: this.#history.bytes }
  }

  /** The revision of the newest change. */
  get revision(): Revision {
    return this.#revision
  }

  /** The oldest revision that can be read; 0 before the first compaction. */
  get compacted(): Revision {
    return this.#compacted
  }

  /** The time of the log. It never goes back. */
  get now(): Milliseconds {
    return this.#now
  }

  /** How many leases there are. */
  get leases(): number {
    return this.#leases.size
  }

  /** No lease expires before this time of the log; `undefined` without leases. */
  get deadline(): Milliseconds | undefined {
    return this.#leases.first?.expiresAt
  }

  /** The history, to look at. */
  get history(): Pick<History, 'since'> {
    return this.#history
  }

  /** The first keys in their order with their values, at most so many. */
  first(keysMax: number): Readonly<Record<string, string>> {
    const some: (readonly [string, string])[] = []
    for (const { key, value } of kvsOf(this.#keys.table)) {
      if (some.length >= keysMax) break
      some.push([key, value])
    }
    return Object.fromEntries(some)
  }

  /** The state as it is now, to look at. Later changes show in it. */
  get state(): StoreState {
    return this.#stateOf(this.#keys.table, this.#history.view, this.#leases.table)
  }

  /** The state as it is now. What is returned never changes. */
  save(): StoreState {
    return this.#stateOf(this.#keys.save(), this.#history.save(), this.#leases.save())
  }

  /** Goes on from a state that was saved. */
  restore({ revision, compacted, now, keys, history, leases }: StoreState): void {
    this.#revision = revision
    this.#compacted = compacted
    this.#now = now
    this.#keys.restore(keys)
    this.#keyBytes = undefined
    this.#history.restore(history)
    this.#leases.restore(leases)
  }

  /**
   * The time of the log moves on. Each lease that is due ends in its own revision. If they have too
   * many keys for one step, the others end with the next entry.
   */
  advance(now: Milliseconds): void {
    this.#now = Math.max(this.#now, now)
    let work = 0
    for (let due = this.#leases.first; due !== undefined; due = this.#leases.first) {
      if (due.expiresAt > this.#now || work > this.#limits.removedKeysMax) return
      work += this.#leases.postponed(due) ? 1 : 1 + this.#end(due)
    }
  }

  /** Gives every lease its full time again. Without a leader, nobody could keep a lease alive. */
  newLeader(): void {
    if (this.#limits.removedKeysMax === Infinity) this.#leases.renewEach(this.#now)
    else this.#leases.renewAll(this.#now)
  }

  /**
   * The refusal of an operation that no state of the store could accept; `undefined` for any other.
   */
  refuse(op: StoreOp): Refused | undefined {
    const wrong = op.type === 'txn' ? wrongWith(op) : 'key' in op ? wrongWithStep(op) : undefined
    return wrong === undefined ? undefined : this.#refused(wrong)
  }

  /** Looks at the keys of operations that are applied next, and changes nothing. */
  prefetch(ops: readonly StoreOp[]): void {
    const keys: string[] = []
    for (const op of ops) if ('key' in op) keys.push(op.key)
    this.#keys.prefetch(keys)
  }

  /**
   * After each save, a write copies the pages that it changes. With this pause an entry pays for
   * ten keys at most.
   */
  entriesBetweenSaves({ keys }: StoreState): number {
    return keys.size / 10
  }

  /**
   * Carries out one operation and returns its answer. `id` names a new lease that asks for no name;
   * it never falls.
   */
  apply(op: StoreOp, id: number): StoreValue {
    switch (op.type) {
      case 'put':
        this.#put(op.key, op.value, 0)
        return this.#committed(done)
      case 'delete':
        return this.#committed(this.#remove(op.key) ? deleted : notThere)
      case 'cas':
        if ((this.#keys.get(op.key)?.value ?? null) !== op.from) return notSwapped
        this.#put(op.key, op.to, 0)
        return this.#committed(swapped)
      case 'txn':
        return this.#txn(op)
      case 'increment':
        return this.#increment(op.key, op.by)
      case 'compact':
        return this.#compact(op.revision)
      case 'grant':
        return this.#grant(op.lease, op.ttlMs, id)
      case 'revoke':
        return this.#revoke(op.lease)
      case 'keep-alive':
        return this.#keepAlive(op.lease)
      case 'get':
      case 'range':
      case 'time-to-live':
      case 'leases':
        return this.query(op)
      default:
        return unreachable(op)
    }
  }

  /**
   * Carries out an operation that only reads. `now` is the time of the log, as the leader's clock
   * has it.
   */
  query(op: ReadOp, now: Milliseconds = this.#now): StoreValue {
    switch (op.type) {
      case 'get': {
        const held = this.#keys.get(op.key)
        return held === undefined ? missing : { type: 'value', value: held.value }
      }
      case 'range': {
        const wrong = wrongWithStep(op) ?? this.#wrongRevision(op)
        return wrong === undefined ? this.#range(op) : this.#refused(wrong)
      }
      case 'txn':
        return this.#txn(op)
      case 'time-to-live':
        return this.#timeToLive(op.lease, op.keys === true, now)
      case 'leases':
        return this.#leaseList()
      default:
        return unreachable(op)
    }
  }

  #stateOf(keys: KeyTable, history: SavedHistory, leases: LeaseTable): StoreState {
    const { revision, compacted, now } = this
    return { revision, compacted, now, keys, history, leases }
  }

  /** Ends the revision if something was written under it. */
  #committed<Value>(value: Value): Value {
    if (!this.#isWriting) return value
    this.#isWriting = false
    this.#revision++
    this.#compacted = Math.max(this.#compacted, this.#revision - this.#limits.historyRevisions)
    this.#history.forget(this.#compacted, forgetMax)
    return value
  }

  #put(key: string, value: string, lease: number): KeyValue | null {
    const revision = this.#revision + 1
    const after = { key, value, createRevision: revision, modRevision: revision, version: 1, lease }
    const before = this.#keys.set(after) ?? null
    if (before !== null) {
      // All versions of a key share one text, so it is in memory only once.
      after.key = before.key
      after.createRevision = before.createRevision
      after.version = before.version + 1
    }
    this.#changed({ revision, before, after })
    return before
  }

  #increment(key: string, by: number): StoreValue {
    const { value = '0', lease = 0 } = this.#keys.get(key) ?? {}
    const count = Number(value) + by
    if (!/^-?\d+$/.test(value) || !isWhole(count)) return this.#refused('not-a-counter')
    this.#put(key, String(count), lease)
    return this.#committed({ type: 'increment', count })
  }

  #remove(key: string): boolean {
    const before = this.#keys.delete(key)
    if (before === undefined) return false
    this.#changed({ revision: this.#revision + 1, before, after: null })
    return true
  }

  /** Adds a change to the revision that has begun. */
  #changed(change: Change): void {
    const { before, after } = change
    this.#history.add(change)
    this.#leases.moved(keyOf(change), before?.lease ?? 0, after?.lease ?? 0)
    this.#isWriting = true
    if (this.#keyBytes === undefined) return
    if (before !== null) this.#keyBytes -= heldKvBytes(before)
    if (after !== null) this.#keyBytes += heldKvBytes(after)
  }

  #range(op: RangeOp): TxnStepResult & { type: 'range' } {
    const revision = this.#revision + (this.#isWriting ? 1 : 0)
    return readRange(this.#keys.table, this.#history, revision, op, this.#limits)
  }

  #txn(op: TxnOp): StoreValue {
    const wrong = wrongWith(op)
    if (wrong !== undefined) return this.#refused(wrong)
    const crowded = excessOfConditions(op, this.#keys.table, this.#limits)
    if (crowded !== undefined) return this.#refused(crowded)
    // All conditions see the state before the transaction, so they are decided before it begins.
    const succeeds = this.#decided(op)
    const steps = [...stepsTaken([op], succeeds)]
    for (const step of steps) {
      const missed = this.#missedBy(step)
      if (missed !== undefined) return this.#refused(missed)
    }
    const ground = { keys: this.#keys.table, history: this.#history, revision: this.#revision }
    const excess = excessOfSteps(steps, ground, this.#limits)
    if (excess !== undefined) return this.#refused(excess)
    return this.#committed(this.#take(op, succeeds))
  }

  /** Decides the conditions of a transaction, and of those within it. */
  #decided(op: TxnOp): (txn: TxnOp) => boolean {
    const decided = new Map<TxnOp, boolean>()
    const decide = (txn: TxnOp): void => {
      decided.set(txn, this.succeeds(txn))
      for (const step of [...txn.success, ...txn.failure]) if (step.type === 'txn') decide(step)
    }
    decide(op)
    return (txn) => decided.get(txn) === true
  }

  /** Whether all conditions of a transaction hold now. */
  succeeds(txn: TxnOp): boolean {
    return txn.compare.every((compare) => this.#holds(compare))
  }

  #holds(compare: Compare): boolean {
    return holds(compare, keysIn(this.#keys.table, compare))
  }

  #take(op: TxnOp, succeeds: (txn: TxnOp) => boolean): TxnResult {
    const succeeded = succeeds(op)
    const results = (succeeded ? op.success : op.failure).map((step) => this.#step(step, succeeds))
    const revision = this.#revision + (this.#isWriting ? 1 : 0)
    return { type: 'txn', revision, succeeded, results }
  }

  #step(step: TxnStep, succeeds: (txn: TxnOp) => boolean): TxnStepResult {
    switch (step.type) {
      case 'range':
        return this.#range(step)
      case 'put':
        return this.#putStep(step)
      case 'delete-range':
        return this.#deleteRange(step)
      case 'txn':
        return this.#take(step, succeeds)
      default:
        return unreachable(step)
    }
  }

  #putStep({ key, value, lease, prevKv, ignoreValue, ignoreLease }: PutStep): TxnStepResult {
    const held = this.#keys.get(key)
    const before = this.#put(
      key,
      ignoreValue === true && held !== undefined ? held.value : (value ?? ''),
      ignoreLease === true && held !== undefined ? held.lease : (lease ?? 0),
    )
    const result = { type: 'put', revision: this.#revision + 1 } as const
    return prevKv === true && before !== null ? { ...result, prevKv: before } : result
  }

  #deleteRange(step: DeleteRangeStep): TxnStepResult {
    const prevKvs = [...keysIn(this.#keys.table, step)]
    for (const { key } of prevKvs) this.#remove(key)
    const revision = this.#revision + (this.#isWriting ? 1 : 0)
    const result = { type: 'delete-range', revision, deleted: prevKvs.length } as const
    return step.prevKv === true ? { ...result, prevKvs } : result
  }

  #compact(revision: Revision): StoreValue {
    if (revision <= this.#compacted) return this.#refused('compacted')
    if (revision > this.#revision) return this.#refused('future-revision')
    this.#compacted = revision
    return { type: 'compact', revision: this.#revision }
  }

  #grant(wanted: number, ttlMs: Milliseconds, unused: number): StoreValue {
    if (ttlMs > ttlMaxMs) return this.#refused('ttl-too-large')
    if (this.#leases.get(wanted) !== undefined) return this.#refused('lease-exists')
    let id = wanted === 0 ? unused : wanted
    while (this.#leases.get(id) !== undefined) id++
    const granted = Math.max(ttlMs, this.#limits.leaseTtlMinMs)
    this.#leases.set({ id, ttlMs: granted, expiresAt: this.#now + granted })
    return { type: 'grant', revision: this.#revision, lease: id, ttlMs: granted }
  }

  #revoke(id: number): StoreValue {
    const lease = this.#leases.get(id)
    if (lease === undefined) return this.#refused('lease-not-found')
    this.#end(lease)
    return { type: 'revoke', revision: this.#revision }
  }

  #keepAlive(id: number): StoreValue {
    const lease = this.#leases.get(id)
    const { revision } = this
    if (lease === undefined) return { type: 'keep-alive', revision, ttlMs: 0 }
    this.#leases.set({ ...lease, expiresAt: this.#now + lease.ttlMs })
    return { type: 'keep-alive', revision, ttlMs: lease.ttlMs }
  }

  #timeToLive(id: number, withKeys: boolean, now: Milliseconds): TimeToLive | Refused {
    const lease = this.#leases.get(id)
    const { revision } = this
    if (lease === undefined) return { type: 'time-to-live', revision, ttlMs: -1, grantedMs: 0 }
    const ttlMs = Math.max(0, this.#leases.expiryOf(lease) - now)
    const answer = { type: 'time-to-live', revision, ttlMs, grantedMs: lease.ttlMs } as const
    if (!withKeys) return answer
    const full = { ...answer, keys: this.#leases.keysOf(id) }
    return this.#isTooLarge(valueBytes(full)) ?? full
  }

  #leaseList(): StoreValue {
    const excess = this.#isTooLarge(leaseIdBytesMax * this.#leases.size)
    return excess ?? { type: 'leases', revision: this.#revision, leases: this.#leases.ids }
  }

  /** The refusal of a read whose answer has so many bytes; `undefined` if it may have them. */
  #isTooLarge(bytes: number): Refused | undefined {
    return bytes > this.#limits.answerBytesMax ? this.#refused('too-large') : undefined
  }

  /** Removes the keys of a lease, in one revision, and the lease. Returns how many keys it had. */
  #end(lease: Lease): number {
    const keys = this.#leases.keysOf(lease.id)
    for (const key of keys) this.#remove(key)
    this.#leases.delete(lease)
    return this.#committed(keys.length)
  }

  #wrongRevision({ revision = 0 }: RangeOp): RefusalCode | undefined {
    if (revision === 0) return undefined
    if (revision > this.#revision) return 'future-revision'
    return revision < this.#compacted ? 'compacted' : undefined
  }

  /** The refusal of a step whose revision, key or lease is missing. */
  #missedBy(step: Exclude<TxnStep, TxnOp>): RefusalCode | undefined {
    if (step.type === 'range') return this.#wrongRevision(step)
    if (step.type === 'delete-range') return undefined
    const { key, lease = 0, ignoreValue, ignoreLease } = step
    const held = this.#keys.get(key)
    const mustExist = ignoreValue === true || ignoreLease === true
    if (mustExist && held === undefined) return 'key-not-found'
    if (lease === 0 || held?.lease === lease) return undefined
    if (this.#leases.get(lease) === undefined) return 'lease-not-found'
    return this.#leases.keyCount(lease) < this.#limits.removedKeysMax ? undefined : 'lease-full'
  }

  #refused(code: RefusalCode): Refused {
    const max = limitBehind(code, this.#limits)
    const refused = { type: 'refused', code, revision: this.#revision } as const
    return { ...refused, compacted: this.#compacted, ...(max === undefined ? {} : { max }) }
  }
}
