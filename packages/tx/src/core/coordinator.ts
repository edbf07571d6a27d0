// Over 450 lines: a transaction from its begin to phase two, beside the recovery that must leave it alone.
/**
 * Two-phase commit with presumed abort.
 *
 * An application changes several databases in one transaction. First every database prepares. Then the
 * coordinator writes its decision to its log, and sends it to all participants. The write to the log is the
 * commit point.
 *
 * | crash of the coordinator | after the restart |
 * |---|---|
 * | before the decision is durable | everything is rolled back |
 * | after that | everything commits |
 *
 * In between, the databases keep their locks: nobody else can know the decision.
 *
 * Left out: snapshots across databases. A reader can see the change of one database before the change of the
 * other.
 *
 * Source: Mohan, Lindsay and Obermarck, 'Transaction management in the R* distributed database management
 * system', 1986.
 */
import {
  assert,
  Cancellation,
  type InterruptibleClock,
  type Milliseconds,
  orAborted,
  systemClock,
} from '@lockstep/process'
import { endsWithin, messageOf, mistakeIn, Semaphore } from '@lockstep/process/async'
import { withoutTransactions } from '@lockstep/process/internal'
import {
  type Committed,
  coordinatorOptionRules,
  type CoordinatorOptions,
  type CoordinatorStatus,
  type RecoveryReport,
  runOptionRules,
  type RunOptions,
} from './coordinator-options.ts'
import { CoordinatorEvents } from './coordinator-events.ts'
import { asCurrent } from './current.ts'
import { DecidedTransactions } from './decided-transactions.ts'
import type { Decision, Remembered } from './decision-log.ts'
import {
  type VoteResult,
  type GlobalTransaction,
  Participants,
  type UnpreparedBranch,
} from './global-transaction.ts'
import { labRules } from './lab-rules.ts'
import { commitInOnePhase } from './one-phase-commit.ts'
import { beginIncarnation } from './begin-incarnation.ts'
import { checkTxOptions } from './options.ts'
import { type Recovered, recoverOnce } from './recovery.ts'
import { resourcesByName } from './participants-by-mode.ts'
import type { FinishOptions, Mode, Resource, Resources } from './resource.ts'
import { soundRules, type TxRules } from './rules.ts'
import { isTakenOver, takenOver } from './taken-over.ts'
import { deadlineOf, invalidTimeoutError, timedOut } from './timeout.ts'
import { traced } from './tracing.ts'
import { checkCoordinatorName, checkResourceName, formatTransactionId } from './transaction-id.ts'
import { brokenStore, inTransaction, TxError } from './tx-error.ts'
import { UnsavedDecisions } from './unsaved-decisions.ts'

/** The participants of a transaction once they have voted. */
type Voters = Pick<Participants<Resources, Mode>, 'id' | 'committed' | 'rollback'>

/** Runs transactions over several databases, and recovers them after every crash. */
export class Coordinator<All extends Resources> {
  readonly #options: CoordinatorOptions<All>
  /** By the names that the log uses. */
  readonly #resources: ReadonlyMap<string, Resource>
  readonly #clock: InterruptibleClock
  readonly #rules: TxRules
  readonly #observer: CoordinatorEvents
  readonly #incarnation: string
  readonly #incarnations: ReadonlySet<string>
  readonly #decided: DecidedTransactions
  readonly #unsaved: UnsavedDecisions
  /** The transactions that recovery must leave alone: those of `run`, and those whose decision is unsaved. */
  readonly #active = new Map<string, Promise<unknown>>()
  readonly #scanLocks: ReadonlyMap<string, Semaphore>
  readonly #closing = new Cancellation()
  readonly #recoveryLoops: Promise<unknown>
  #next = 1
  /** Why no transaction can begin any more. */
  #refusal: TxError | undefined

  /**
   * Opens the log, and starts recovering the transactions of earlier incarnations. New transactions need not
   * wait for that.
   *
   * @throws {TxError} `invalid-option` or `log-unreadable`.
   */
  static async open<All extends Resources>(
    options: CoordinatorOptions<All>,
  ): Promise<Coordinator<All>> {
    checkTxOptions<CoordinatorOptions<Resources>>(options, coordinatorOptionRules)
    checkCoordinatorName(options.name)
    const resources = resourcesByName(options.resources)
    for (const name of resources.keys()) checkResourceName(name)
    return new Coordinator(options, resources, await beginIncarnation(options, resources))
  }

  private constructor(
    options: CoordinatorOptions<All>,
    resources: ReadonlyMap<string, Resource>,
    recovered: Remembered,
  ) {
    const { clock = systemClock, observer, log } = options
    this.#options = options
    this.#resources = resources
    this.#clock = clock
    this.#rules = options[labRules] ?? soundRules
    this.#observer = new CoordinatorEvents(observer, clock, [...resources.keys()])
    this.#incarnation = recovered.life
    this.#incarnations = new Set([...recovered.lives, recovered.life])
    this.#decided = new DecidedTransactions(log, recovered.decisions)
    this.#unsaved = new UnsavedDecisions({
      log,
      clock,
      observer: this.#observer,
      closing: this.#closing,
      onSaved: (decision) => this.#onSavedLate(decision),
      onStopped: (cause) => this.#stop(cause),
    })
    this.#scanLocks = new Map(Array.from(resources.keys(), (name) => [name, new Semaphore()]))
    this.#recoveryLoops = Promise.all(
      Array.from(resources.keys(), (name) => this.#recoverPeriodically(name)),
    )
  }

  get status(): CoordinatorStatus {
    return { active: [...this.#active.keys()], unfinished: this.#decided.all }
  }

  /**
   * Runs the work in one transaction: either all its changes become durable, or no change.
   *
   * If the work throws, everything is rolled back, and `run` rejects with the same error. After every error
   * but `outcome-unknown`, no change stays. A branch that cannot be rolled back immediately is rolled back by
   * recovery, and `observer.failed` gets the error.
   *
   * @throws {TxError}
   */
  run<Value, In extends Mode = 'xa'>(
    work: (transaction: GlobalTransaction<All, In>) => Promise<Value>,
    options: RunOptions<In> = {},
  ): Promise<Committed<Value>> {
    const { timeoutMs = 60_000, mode = 'xa' as In } = options
    const mistake = mistakeIn(options, runOptionRules)
    if (mistake !== undefined) return Promise.reject(new TxError('invalid-option', mistake))
    const error = this.#refusalNow() ?? invalidTimeoutError(timeoutMs)
    if (error !== undefined) {
      this.#observer.report?.('refused', 'debug', { error })
      return Promise.reject(error)
    }
    const transaction = formatTransactionId({
      coordinator: this.#options.name,
      life: this.#incarnation,
      number: this.#next++,
    })
    const running = traced(this.#options.tracer, 'transaction', { transaction, mode }, () =>
      this.#observer.outcomeOf(transaction, () =>
        this.#execute(transaction, work, { ...options, mode, timeoutMs }),
      ),
    )
    this.#active.set(transaction, running)
    return running
  }

  /**
   * Runs a recovery scan now, which resolves the branches that crashes and lost responses left in doubt. The
   * coordinator also does this periodically.
   */
  async recover(): Promise<RecoveryReport> {
    const reportsOf = (isLast: boolean) =>
      Promise.all(
        [...this.#resources]
          .filter(([, resource]) => (resource.kind === 'last') === isLast)
          .map(
            async ([name]) =>
              [name, await this.#recover(name).catch((error: unknown) => ({ error }))] as const,
          ),
      )
    // A last resource's outcome determines that of the others.
    return Object.fromEntries([...(await reportsOf(true)), ...(await reportsOf(false))])
  }

  /**
   * Forgets a committed transaction with a heuristic outcome, once an operator has repaired the data.
   *
   * @throws {TxError} `no-such-transaction`.
   */
  forget(transaction: string): void {
    this.#decided.forget(transaction)
  }

  /**
   * Refuses new transactions, waits for the running ones, and closes the log. A decision that is still unsaved is
   * left to the next incarnation.
   */
  async close(): Promise<void> {
    this.#refusal ??= new TxError('closed', 'the coordinator is closed')
    await Promise.allSettled(this.#active.values())
    // Transactions that have just ended may still be cleaning up.
    await Promise.allSettled(this.#active.values())
    this.#closing.cancel()
    await this.#recoveryLoops
    await this.#options.log.close()
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close()
  }

  /** Why no transaction can begin now. */
  #refusalNow(): TxError | undefined {
    const { name, log, unfinishedMax = 10_000 } = this.#options
    if (log.lease === 'lost') return takenOver(name, false)
    if (log.isBroken === true) this.#stop(this.#unsaved.failure?.cause)
    if (this.#refusal !== undefined) return this.#refusal
    const { failure } = this.#unsaved
    if (failure !== undefined) {
      const text = `no transaction can begin until the decision log is back: ${messageOf(failure.cause)}`
      return new TxError('log-failed', text, failure)
    }
    if (this.#decided.count < unfinishedMax) return undefined
    const text = `${unfinishedMax} committed transactions wait for a resource that does not answer`
    return new TxError('overloaded', text)
  }

  /** Refuses all further transactions, because the log was taken over or is broken. */
  #stop(cause: unknown): void {
    if (isTakenOver(cause)) this.#closing.cancel()
    if (this.#refusal !== undefined) return
    this.#refusal = isTakenOver(cause) ? cause : brokenStore('the decision log', cause)
    this.#observer.report?.('stopped', 'error', { error: this.#refusal })
  }

  async #execute<Value, In extends Mode>(
    transaction: string,
    work: (transaction: GlobalTransaction<All, In>) => Promise<Value>,
    {
      mode,
      timeoutMs,
      signal,
      isReadOnly,
      enforcesReadOnly,
    }: RunOptions<In> & { readonly mode: In; readonly timeoutMs: Milliseconds },
  ): Promise<Committed<Value>> {
    const deadline = deadlineOf(this.#clock, timeoutMs, signal, transaction)
    const { resources, tracer } = this.#options
    const options = { mode, timeoutMs, isReadOnly, enforcesReadOnly, deadline, coordinator: this }
    const participants = new Participants(transaction, resources, options)
    let value: Value
    let votes: VoteResult
    try {
      value = await orAborted(
        asCurrent(participants, () => work(participants)),
        deadline,
      )
      votes = await traced(tracer, 'prepare', {}, () =>
        orAborted(participants.vote(this.#rules), deadline),
      )
    } catch (error) {
      // The database may notice the timeout before our timer does.
      const isLate = !deadline.aborted && deadline.leftMs <= 0
      const reason = isLate ? timedOut(timeoutMs, transaction, error) : error
      await this.#rollback(participants)
      throw reason === signal?.reason ? reason : inTransaction(transaction, reason)
    } finally {
      deadline.clear()
    }
    try {
      return { transaction, value, isComplete: await this.#commit(participants, votes) }
    } finally {
      participants.release()
    }
  }

  /** Executes the decision to commit. Returns whether every participant has committed. */
  async #commit(participants: Voters, votes: VoteResult): Promise<boolean> {
    const { id: transaction } = participants
    assert(this.#active.has(transaction), 'recovery leaves a transaction alone until its decision')
    if (votes.is === 'single') {
      // If the outcome is unknown, recovery may roll back what remains: no other branch can disagree.
      await this.#commitInOnePhase(votes.last).finally(() => this.#active.delete(transaction))
    }
    if (votes.is === 'prepared') {
      const { branches, last } = votes
      const decision = { transaction, branches, ...(last && { last: last.key }) }
      await this.#save(decision, participants)
      if (last !== undefined) await this.#commitLast(last, participants)
      participants.committed()
      assert(
        this.#decided.isCertain(transaction),
        'no branch commits before the decision is durable',
      )
      this.#observer.decided(transaction)
      const isBackground = branches.every(({ kind }) => kind === 'at')
      const completing = this.#awaitPhaseTwo(this.#complete(decision, { isBackground }))
      if (isBackground) {
        // These branches have committed already. Only `close` waits until their undo records are gone.
        this.#active.set(
          transaction,
          completing.then(() => this.#active.delete(transaction)),
        )
        return true
      }
      await completing
    }
    this.#active.delete(transaction)
    return !this.#decided.has(transaction)
  }

  /** Makes the decision durable. Without a last resource, this is the commit point. */
  async #save(decision: Decision, participants: Voters): Promise<void> {
    try {
      await traced(this.#options.tracer, 'decide', {}, () => this.#options.log.save(decision))
    } catch (cause) {
      const details = { cause, transaction: decision.transaction }
      if (isTakenOver(cause)) {
        this.#stop(cause)
        await this.#rollback(participants)
        throw new TxError('taken-over', cause.message, details)
      }
      this.#unsaved.add(decision, cause)
      const text = `the decision log failed: ${messageOf(cause)}`
      if (decision.last !== undefined) {
        // The last branch never commits now. So the decision is void, even if the log holds it.
        await this.#rollback(participants)
        throw new TxError('log-failed', text, details)
      }
      // The transaction stays active, so that no recovery rolls it back: the log may hold the decision.
      const unknown = `it is unknown whether ${decision.transaction} committed, because ${text}`
      throw new TxError('outcome-unknown', unknown, details)
    }
    this.#decided.add(decision)
  }

  /** Hands a transaction to recovery. A void decision was saved only to learn that the log is back. */
  #onSavedLate(decision: Decision): void {
    const { transaction, last } = decision
    if (last !== undefined) return this.#options.log.remove(transaction)
    this.#decided.add(decision)
    this.#active.delete(transaction)
    this.#observer.decided(transaction)
    this.#observer.report?.('committed-late', 'info', { transaction })
  }

  /** Commits the branch that cannot prepare. If its outcome is unknown, the others wait for recovery. */
  async #commitLast(last: UnpreparedBranch, participants: Voters): Promise<void> {
    const { id: transaction } = participants
    try {
      await this.#commitInOnePhase(last)
      this.#decided.recordLastOutcome(transaction, 'committed')
    } catch (error) {
      if (error instanceof TxError && error.code === 'rolled-back') {
        this.#decided.recordLastOutcome(transaction, 'rolled-back')
        await this.#rollback(participants)
      } else this.#active.delete(transaction)
      throw error
    }
  }

  /** Phase two: tells every participant to commit. Recovery retries those that do not respond. */
  async #complete({ transaction, branches }: Decision, options: FinishOptions): Promise<void> {
    await Promise.allSettled(
      branches.map(async (branch) => {
        const { resource } = branch
        const end = await traced(this.#options.tracer, 'commit', { resource }, () =>
          this.#resource(resource).finish(branch, 'commit', options),
        ).catch((error: unknown) => this.#observer.deferred(transaction, resource, error))
        if (end === 'rolled-back' || end === 'unknown')
          this.#observer.damaged(transaction, resource, end)
        await this.#decided.ended(transaction, resource, end)
      }),
    )
  }

  #commitInOnePhase(last: UnpreparedBranch): Promise<void> {
    const { tracer, patienceMs = 5_000 } = this.#options
    const resource = this.#resource(last.key.resource)
    return commitInOnePhase(last, { resource, clock: this.#clock, tracer, patienceMs })
  }

  async #rollback(participants: Voters): Promise<void> {
    await this.#awaitPhaseTwo(
      traced(this.#options.tracer, 'rollback', {}, () => participants.rollback()),
    )
    this.#active.delete(participants.id)
  }

  /** Waits up to the phase-two timeout for work that never rejects. The work is not cancelled. */
  #awaitPhaseTwo(work: Promise<void>): Promise<boolean> {
    return endsWithin(work, { clock: this.#clock, timeoutMs: this.#options.patienceMs ?? 5_000 })
  }

  /** Scans one resource periodically until the coordinator closes. Never rejects. */
  async #recoverPeriodically(name: string): Promise<void> {
    const { recoverEveryMs = 1_000 } = this.#options
    const pause = { signal: this.#closing, background: true }
    while (!this.#closing.aborted) {
      await this.#recover(name).catch((error: unknown) => this.#observer.failed(name, error))
      this.#options.log.flush?.()
      await this.#clock.sleep(recoverEveryMs, pause).catch(() => undefined)
    }
  }

  /** Scans of one resource are serialized, or both would resolve the same branches. */
  async #recover(name: string): Promise<Recovered> {
    const unlock = await this.#scanLocks.get(name)?.acquire()
    const recovered = await this.#scan(name).finally(unlock)
    if (recovered.failed === 0) this.#observer.scanned(name)
    return recovered
  }

  #scan(name: string): Promise<Recovered> {
    const { lease = 'held' } = this.#options.log
    if (lease !== 'held') {
      const text = `recovery is paused, because the lease of this process is ${lease}`
      return Promise.reject(new TxError(lease === 'lost' ? 'taken-over' : 'log-failed', text))
    }
    const recovery = {
      name,
      resource: this.#resource(name),
      names: this.#resources,
      decided: this.#decided,
      rules: this.#rules,
      observer: this.#observer,
      tracer: this.#options.tracer,
    }
    const known = {
      coordinator: this.#options.name,
      life: this.#incarnation,
      lives: this.#incarnations,
      next: this.#next,
      active: new Set(this.#active.keys()),
      committed: new Set(this.#decided.ids),
    }
    // Confirms and compensations run application code, which belongs to no caller of `open` or `recover`.
    return withoutTransactions(() => recoverOnce(recovery, known))
  }

  #resource(name: string): Resource {
    const resource = this.#resources.get(name)
    assert(resource !== undefined, 'every decision names a resource of this coordinator')
    return resource
  }
}
