// Over 450 lines: every operation of the store, each with all that it changes.
import { type Milliseconds, unreachable } from '@lockstep/process'
import { isWhole } from '@lockstep/process/validation'
import { type Limits, version6 } from '../core/limits.ts'
import type { StateMachine } from '../core/state-machine.ts'
import { type AppliedLimits, appliedLimitsOf, type StoreLimits, storeLimitsOf } from './config.ts'
import type { storeFormat, StoreState } from './format.ts'
import { History, type SavedHistory } from './history.ts'
import { type Change, type KeyValue, keyOf, type Revision } from './key-value.ts'
import { Keys, firstKvs, type KeyTable } from './keys.ts'
import { leapFrom } from './leap.ts'
import { queryLeases } from './lease-queries.ts'
import { type Lease, Leases, type LeaseTable } from './leases.ts'
import { type MemberUrls, withMember } from './members.ts'
import { checkPreconditions, checkRevision } from './preconditions.ts'
import type {
  DeleteRangeStep,
  KvValue,
  PutStep,
  RangeOp,
  ReadOp,
  RefusalCode,
  Refused,
  StoreOp,
  StoreValue,
  TxnOp,
  TxnResult,
  TxnStep,
  TxnStepResult,
} from './operation.ts'
import { checkCompareCost, checkStepCost, limitFor } from './limits.ts'
import { toMemoryForm } from './packed-value.ts'
import { applyPuts, commandFormat, type StoreCommand } from './puts.ts'
import { atMost, growthOf, leaseBytes, removesAt } from './quota.ts'
import { keysIn, readKey, readRange } from './read-range.ts'
import { evaluate, holds, stepsTaken, validateStep, validateTxn } from './txn.ts'
import { type StoreBytes, Usage } from './usage.ts'

/** The longest lease: nine billion seconds. */
const ttlMaxMs = 9e12
/** The most changes that one write removes from the history. Most writes add fewer, so compaction keeps up. */
const forgetMax = 4

const done: KvValue = { type: 'done' }
const deleted: KvValue = { type: 'deleted', existed: true }
const notThere: KvValue = { type: 'deleted', existed: false }
const swapped: KvValue = { type: 'swapped', swapped: true }
const notSwapped: KvValue = { type: 'swapped', swapped: false }
const missing: KvValue = { type: 'value', value: null }

/**
 * A multi-version (MVCC) key-value store. It behaves as etcd's store does (version 3.4), with errors of its
 * own.
 *
 * One counter, the revision, orders all changes. Past revisions can be read and watched, back to the one that
 * was compacted. Overwriting a key is O(1), adding one is O(log n), and `save` is O(1) by copy-on-write.
 */
export class Store implements StateMachine<StoreOp, StoreValue, StoreState, ReadOp> {
  readonly format: typeof storeFormat = commandFormat
  readonly limits: Limits
  /** Called before a compaction, so that watchers can take the changes that it removes. */
  onCompacting: (() => void) | undefined
  readonly #keys: Keys = new Keys()
  readonly #history: History = new History()
  readonly #leases: Leases = new Leases()
  readonly #usage: Usage = new Usage(this.#keys, this.#history)
  #limits: AppliedLimits
  #revision: Revision = 1
  #compacted: Revision = 0
  #now: Milliseconds = 0
  #members: readonly MemberUrls[] = []
  #noSpace = false
  #leaseIdOffset = 0
  /** Whether the next revision has begun: something was written under it. */
  #isWriting = false

  constructor(limits: StoreLimits) {
    this.limits = { ...storeLimitsOf(limits), ...version6 }
    this.#limits = limits
  }

  /** Adopts the limits in the log. */
  useLimits(limits: Limits): void {
    this.#limits = appliedLimitsOf(limits)
    this.#usage.useLimits(this.#limits)
  }

  /** How many keys there are. */
  get size(): number {
    return this.#keys.size
  }

  /** The bytes of the store. */
  get bytes(): StoreBytes {
    return { keys: this.#usage.keyBytes, history: this.#history.bytes }
  }

  /** The bytes that count towards the quota. */
  get usedBytes(): number {
    const { keys, history } = this.bytes
    const past = this.#limits.overcounts === true ? history : this.#history.replacedBytes
    return keys + past + leaseBytes * this.#leases.size
  }

  /** The approximate size of a snapshot. */
  get stateBytes(): number {
    return this.bytes.keys + this.#history.replacedBytes
  }

  /** Whether the NOSPACE alarm is raised, which rejects all writes that need space. */
  get noSpace(): boolean {
    return this.#noSpace
  }

  /** The members that have published their URLs, also removed ones. */
  get members(): readonly MemberUrls[] {
    return this.#members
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

  /** Read-only access to the history. */
  get history(): Pick<History, 'near' | 'since' | 'countSince' | 'compactedBytes'> {
    return this.#history
  }

  /** The first `keysMax` keys with their values, in order. */
  first(keysMax: number): Readonly<Record<string, string>> {
    return Object.fromEntries(firstKvs(this.#keys.table, keysMax).map((kv) => [kv.key, kv.value]))
  }

  /** A live view of the state, which reflects later changes. */
  get state(): StoreState {
    return this.#stateOf(this.#keys.table, this.#history.view, this.#leases.table)
  }

  /** An immutable snapshot of the state. */
  save(): StoreState {
    return this.#stateOf(this.#keys.save(), this.#history.save(), this.#leases.save())
  }

  /** Restores a saved state. */
  restore(state: StoreState): void {
    const { revision, compacted, now, keys, history, leases, members, noSpace } = state
    this.#leaseIdOffset = state.leaseIdOffset ?? 0
    this.#members = members ?? []
    this.#noSpace = noSpace === true
    this.#revision = revision
    this.#compacted = compacted
    this.#now = now
    this.#keys.restore(keys)
    this.#usage.reset()
    this.#history.restore(history)
    this.#leases.restore(leases)
  }

  /**
   * Advances log time. Each lease that is due expires in its own revision. If they have too many keys for one
   * step, the rest expire with the next entry.
   */
  advance(now: Milliseconds): void {
    this.#now = Math.max(this.#now, now)
    let work = 0
    for (let due = this.#leases.first; due !== undefined; due = this.#leases.first) {
      if (due.expiresAt > this.#now || work > this.#limits.removedKeysMax) return
      work += this.#leases.reindexIfRenewed(due) ? 1 : 1 + this.#deleteLease(due)
    }
  }

  /** Renews all leases, since no client could renew them without a leader. */
  newLeader(): void {
    if (this.#limits.removedKeysMax === Infinity) this.#leases.renewEach(this.#now)
    else this.#leases.renewAll(this.#now)
  }

  /** Skips the revisions and lease IDs of lost entries, and compacts, so that watchers read the keys again. */
  leapAhead(index: number, wallMs: Milliseconds): void {
    this.#leaseIdOffset = leapFrom(index + this.#leaseIdOffset, wallMs) - index
    this.#revision = leapFrom(this.#revision, wallMs)
    this.#compacted = this.#revision
    this.#history.forget(this.#revision, Infinity)
  }

  /** The refusal of an operation that no state of the store could accept; `undefined` for any other. */
  refuse(op: StoreOp): Refused | undefined {
    const problem = op.type === 'txn' ? validateTxn(op) : 'key' in op ? validateStep(op) : undefined
    return problem === undefined ? undefined : this.#refused(problem)
  }

  /** Loads the keys of the next operations into the CPU cache. */
  prefetch(ops: readonly StoreOp[]): void {
    const keys: string[] = []
    for (const op of ops) if ('key' in op) keys.push(op.key)
    this.#keys.prefetch(keys)
  }

  /** After each save, a write copies the pages that it changes. This amortizes that to ten keys per entry. */
  entriesBetweenSaves({ keys }: StoreState): number {
    return keys.size / 10
  }

  /** Applies one operation. `id` is the default ID of a new lease, and never decreases. */
  apply(op: StoreOp, id: number): StoreValue {
    // A node also applies the `puts` of gateways, which this public signature leaves out.
    const command = op as StoreCommand
    if (command.type === 'puts') return applyPuts(this, command, id) as never
    if (!this.#makeSpaceFor(op)) {
      this.#noSpace = true
      return this.#refused('no-space')
    }
    switch (op.type) {
      case 'put':
        this.#put(op.key, op.value, 0)
        return this.#commit(done)
      case 'delete':
        return this.#commit(this.#remove(op.key) ? deleted : notThere)
      case 'cas':
        if ((this.#keys.get(op.key)?.value ?? null) !== op.from) return notSwapped
        this.#put(op.key, op.to, 0)
        return this.#commit(swapped)
      case 'txn':
        return this.#txn(op)
      case 'increment':
        return this.#increment(op.key, op.by)
      case 'compact':
        return this.#compact(op.revision)
      case 'grant':
        return this.#grant(op.lease, op.ttlMs, id + this.#leaseIdOffset)
      case 'revoke':
        return this.#revoke(op.lease)
      case 'keep-alive':
        return this.#keepAlive(op.lease)
      case 'alarm':
        this.#noSpace = op.noSpace
        return done
      case 'publish':
        this.#members = withMember(this.#members, op.member)
        return done
      case 'get':
      case 'range':
      case 'time-to-live':
      case 'leases':
        return this.query(op)
      default:
        return unreachable(op)
    }
  }

  /** Serves a read-only operation. `now` is the time of the log, as the leader's clock has it. */
  query(op: ReadOp, now: Milliseconds = this.#now): StoreValue {
    switch (op.type) {
      case 'get': {
        const current = this.#keys.get(op.key)
        return current === undefined ? missing : { type: 'value', value: current.value }
      }
      case 'range': {
        const problem = validateStep(op) ?? checkRevision(op, this)
        return problem === undefined ? this.#range(op) : this.#refused(problem)
      }
      case 'txn':
        return this.#txn(op)
      case 'time-to-live':
      case 'leases': {
        const state = { leases: this.#leases, revision: this.#revision, now }
        return queryLeases(op, state, this.#limits.answerBytesMax) ?? this.#refused('too-large')
      }
      default:
        return unreachable(op)
    }
  }

  /**
   * Serves a gateway's read-only transaction under wider limits, because its bytes count up to twice here.
   *
   * @internal
   */
  queryForGateway(op: TxnOp): StoreValue {
    const answerBytesMax = 2 * this.#limits.answerBytesMax
    return this.#txn(op, { ...this.#limits, answerBytesMax, stopsAtLimit: true })
  }

  #stateOf(keys: KeyTable, history: SavedHistory, leases: LeaseTable): StoreState {
    const { revision, compacted, now, members, noSpace } = this
    const rare = { ...(members.length > 0 && { members }), ...(noSpace && { noSpace }) }
    const recovered = this.#leaseIdOffset > 0 && { leaseIdOffset: this.#leaseIdOffset }
    return { revision, compacted, now, keys, history, leases, ...rare, ...recovered }
  }

  #makeSpaceFor(op: StoreOp): boolean {
    const { quotaBytes, countsCharacters } = this.#limits
    if (quotaBytes === undefined) return !this.#noSpace || growthOf(op, this.#usage.unit) === 0
    // Far from the quota, a long value need not be measured.
    if (!this.#noSpace && this.usedBytes + growthOf(op, atMost) <= quotaBytes) return true
    const growth = growthOf(op, this.#usage.unit)
    if (growth === 0 || this.#noSpace) return growth === 0
    const fits = (): boolean => this.usedBytes + growth <= quotaBytes
    if (fits() || countsCharacters || !removesAt(this.#history, this.#compacted)) return fits()
    this.#revision = Math.max(this.#revision, this.#compacted + 1)
    this.#compact(this.#compacted + 1)
    return fits()
  }

  /** Ends the revision if something was written under it. */
  #commit<Value>(value: Value): Value {
    if (!this.#isWriting) return value
    this.#isWriting = false
    this.#revision++
    // One turn may write more revisions than the history keeps.
    if (this.#revision % (this.#limits.historyRevisions + 1) === 0) this.onCompacting?.()
    this.#compacted = Math.max(this.#compacted, this.#revision - this.#limits.historyRevisions)
    this.#history.forget(this.#compacted, forgetMax)
    return value
  }

  #put(key: string, value: string, lease: number): KeyValue | null {
    const revision = this.#revision + 1
    const kv = { key, value, createRevision: revision, modRevision: revision, version: 1, lease }
    const after = toMemoryForm(kv)
    const before = this.#keys.set(after) ?? null
    if (before !== null) {
      // All versions of a key share one string, so it is in memory only once.
      after.key = before.key
      after.createRevision = before.createRevision
      after.version = before.version + 1
    }
    this.#recordChange({ revision, before, after })
    return before
  }

  #increment(key: string, by: number): StoreValue {
    const { value = '0', lease = 0 } = this.#keys.get(key) ?? {}
    const count = Number(value) + by
    if (!/^-?\d+$/.test(value) || !isWhole(count)) return this.#refused('not-a-counter')
    this.#put(key, String(count), lease)
    return this.#commit({ type: 'increment', count })
  }

  #remove(key: string): boolean {
    const before = this.#keys.delete(key)
    if (before === undefined) return false
    this.#recordChange({ revision: this.#revision + 1, before, after: null })
    return true
  }

  /** Adds a change to the revision that has begun. */
  #recordChange(change: Change): void {
    const { before, after } = change
    this.#history.add(change)
    this.#leases.moveKey(keyOf(change), before?.lease ?? 0, after?.lease ?? 0)
    this.#isWriting = true
    this.#usage.count(change)
  }

  #range(op: RangeOp, limits = this.#limits): TxnStepResult & { type: 'range' } {
    const revision = this.#revision + (this.#isWriting ? 1 : 0)
    if (op.end === undefined && !op.revision) return readKey(this.#keys.get(op.key), revision, op)
    return readRange(this.#keys.table, this.#history, revision, op, limits)
  }

  #txn(op: TxnOp, limits = this.#limits): StoreValue {
    const problem = validateTxn(op)
    if (problem !== undefined) return this.#refused(problem, limits)
    const tooCostly = checkCompareCost(op, this.#keys.table, limits)
    if (tooCostly !== undefined) return this.#refused(tooCostly, limits)
    // All conditions see the state before the transaction, so they are decided before it begins.
    const succeeds = evaluate(op, (txn) => this.succeeds(txn))
    const steps = [...stepsTaken([op], succeeds)]
    const { removedKeysMax } = limits
    const context = { revisions: this, keys: this.#keys, leases: this.#leases, removedKeysMax }
    for (const step of steps) {
      const unmet = checkPreconditions(step, context)
      if (unmet !== undefined) return this.#refused(unmet, limits)
    }
    const state = { keys: this.#keys.table, history: this.#history, revision: this.#revision }
    const excess = checkStepCost(steps, state, limits)
    if (excess !== undefined) return this.#refused(excess, limits)
    return this.#commit(this.#execute(op, succeeds, limits))
  }

  /** Whether all conditions of a transaction hold now. */
  succeeds(txn: TxnOp): boolean {
    return txn.compare.every((compare) => holds(compare, keysIn(this.#keys.table, compare)))
  }

  #execute(op: TxnOp, succeeds: (txn: TxnOp) => boolean, limits: AppliedLimits): TxnResult {
    const succeeded = succeeds(op)
    const steps = succeeded ? op.success : op.failure
    const results = steps.map((step) => this.#step(step, succeeds, limits))
    const revision = this.#revision + (this.#isWriting ? 1 : 0)
    return { type: 'txn', revision, succeeded, results }
  }

  #step(step: TxnStep, succeeds: (txn: TxnOp) => boolean, limits: AppliedLimits): TxnStepResult {
    switch (step.type) {
      case 'range':
        return this.#range(step, limits)
      case 'put':
        return this.#putStep(step)
      case 'delete-range':
        return this.#deleteRange(step)
      case 'txn':
        return this.#execute(step, succeeds, limits)
      default:
        return unreachable(step)
    }
  }

  #putStep({ key, value, lease, prevKv, ignoreValue, ignoreLease }: PutStep): TxnStepResult {
    const current = this.#keys.get(key)
    const before = this.#put(
      key,
      ignoreValue === true && current !== undefined ? current.value : (value ?? ''),
      ignoreLease === true && current !== undefined ? current.lease : (lease ?? 0),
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
    this.onCompacting?.()
    this.#compacted = revision
    // A full store accepts no writes, so it cannot wait for them to remove the changes incrementally.
    if (this.#limits.quotaBytes !== undefined) this.#history.forget(revision, Infinity)
    return { type: 'compact', revision: this.#revision }
  }

  #grant(wanted: number, ttlMs: Milliseconds, defaultId: number): StoreValue {
    if (ttlMs > ttlMaxMs) return this.#refused('ttl-too-large')
    if (this.#leases.get(wanted) !== undefined) return this.#refused('lease-exists')
    let id = wanted === 0 ? defaultId : wanted
    while (this.#leases.get(id) !== undefined) id++
    const granted = Math.max(ttlMs, this.#limits.leaseTtlMinMs)
    this.#leases.set({ id, ttlMs: granted, expiresAt: this.#now + granted })
    return { type: 'grant', revision: this.#revision, lease: id, ttlMs: granted }
  }

  #revoke(id: number): StoreValue {
    const lease = this.#leases.get(id)
    if (lease === undefined) return this.#refused('lease-not-found')
    this.#deleteLease(lease)
    return { type: 'revoke', revision: this.#revision }
  }

  #keepAlive(id: number): StoreValue {
    const lease = this.#leases.get(id)
    const { revision } = this
    if (lease === undefined) return { type: 'keep-alive', revision, ttlMs: 0 }
    this.#leases.set({ ...lease, expiresAt: this.#now + lease.ttlMs })
    return { type: 'keep-alive', revision, ttlMs: lease.ttlMs }
  }

  /** Removes the keys of a lease, in one revision, and the lease. Returns how many keys it had. */
  #deleteLease(lease: Lease): number {
    const keys = this.#leases.keysOf(lease.id)
    for (const key of keys) this.#remove(key)
    this.#leases.delete(lease)
    return this.#commit(keys.length)
  }

  #refused(code: RefusalCode, limits = this.#limits): Refused {
    const max = limitFor(code, limits)
    const refused = { type: 'refused', code, revision: this.#revision } as const
    return { ...refused, compacted: this.#compacted, ...(max === undefined ? {} : { max }) }
  }
}
