import {
  type AbortSignal,
  assert,
  type Milliseconds,
  orAborted,
  throwIfAborted,
} from '@lockstep/process'
import { type Deadline, messageOf } from '@lockstep/process/async'
import { warnOnce } from '@lockstep/process/internal'
import { Vetoes } from './current.ts'
import type { DecidedBranch } from './decision-log.ts'
import { kindOf } from './failure-kind.ts'
import { type NamedResource, resourceIn } from './participants-by-mode.ts'
import type { Branch, BranchOptions, Mode, ResourceKind, Resources, SessionOf } from './resource.ts'
import type { TxRules, Vote } from './rules.ts'
import { formatBranchId } from './transaction-id.ts'
import { resourceDrivers } from './resource-drivers.ts'
import { transactionOver, TxError } from './tx-error.ts'

/** The handle that a transaction's work receives. */
export interface GlobalTransaction<All extends Resources, In extends Mode = 'xa'> {
  /** The name of the transaction, as recovery and operators see it. */
  readonly id: string
  /** Aborted on a timeout before the decision, or with the signal of `run`. */
  readonly signal: AbortSignal
  /**
   * Enlists a resource in the transaction, and returns its session. The same resource gives the same session
   * again.
   *
   * @throws {TxError} `transaction-over`, or `rolled-back` if the resource cannot begin a branch. The transaction
   * then rolls back even if the error is caught.
   */
  on<Name extends keyof All & string>(name: Name): Promise<SessionOf<All[Name], In>>
}

/** A branch that commits in one phase. */
export interface UnpreparedBranch {
  readonly branch: Branch
  readonly key: DecidedBranch
}

/** The result of the prepare phase. */
export type VoteResult =
  /** Nobody changed anything. */
  | { readonly is: 'read-only' }
  /** Only one resource was changed. So its own commit is the decision. */
  | { readonly is: 'single'; readonly last: UnpreparedBranch }
  /** All have prepared, except for a last resource. */
  | {
      readonly is: 'prepared'
      readonly branches: readonly DecidedBranch[]
      readonly last: UnpreparedBranch | undefined
    }

interface Enlisted {
  readonly resource: string
  readonly id: string
  readonly branch: Branch
  readonly kind: ResourceKind
  readonly isComposite: boolean
  /** False if the branch may report changes that it does not have. */
  readonly knowsWrites: boolean
}

type VotingRules = Pick<TxRules, 'decide' | 'mayCommitAlone'>

interface ParticipantsOptions<In extends Mode> {
  readonly mode: In
  readonly timeoutMs: Milliseconds
  readonly isReadOnly?: boolean | undefined
  readonly enforcesReadOnly?: boolean | undefined
  /** Ends the transaction early. */
  readonly deadline: Deadline
  /** Set at the root. */
  readonly coordinator?: object
  /** Set in a participant service, which generates its own branch names. */
  readonly joined?: { readonly hops: number; nameOf(resource: string): string }
}

/** The branches of one transaction, until all of them have voted. */
export class Participants<All extends Resources, In extends Mode>
  implements GlobalTransaction<All, In>
{
  readonly id: string
  readonly mode: In
  readonly coordinator: object | undefined
  readonly #resources: All
  readonly #timeoutMs: Milliseconds
  readonly #isReadOnly: boolean
  readonly #refusesWrites: boolean
  readonly #deadline: Deadline
  readonly #enlisted = new Map<string, Promise<Enlisted>>()
  readonly #joined: ParticipantsOptions<In>['joined']
  readonly #vetoes = new Vetoes()
  #voters: readonly Enlisted[] = []
  /** The valid transitions: work → votes → commit, and from work or votes → rollback. */
  #phase: 'work' | 'votes' | 'commit' | 'rollback' = 'work'

  constructor(id: string, resources: All, options: ParticipantsOptions<In>) {
    this.id = id
    this.#resources = resources
    this.mode = options.mode
    this.coordinator = options.coordinator
    this.#timeoutMs = options.timeoutMs
    this.#isReadOnly = options.isReadOnly === true
    this.#refusesWrites = this.#isReadOnly && options.enforcesReadOnly === true
    this.#deadline = options.deadline
    this.#joined = options.joined
  }

  get signal(): AbortSignal {
    return this.#deadline.signal
  }

  async on<Name extends keyof All & string>(name: Name): Promise<SessionOf<All[Name], In>> {
    throwIfAborted(this.#deadline)
    if (this.#phase !== 'work') throw transactionOver(this.id)
    const enlisted =
      this.#enlisted.get(name) ?? this.#enlist(resourceIn(this.#resources, name, this.mode))
    this.#enlisted.set(name, enlisted)
    const { branch } = await orAborted(enlisted, this.#deadline)
    return branch.session as SessionOf<All[Name], In>
  }

  /** The driver of a resource, if it is on a database server. */
  driverOf(name: string): object | undefined {
    return resourceDrivers.get(resourceIn(this.#resources, name, this.mode).resource)
  }

  /** Whether the work may still use the transaction. */
  get isOpen(): boolean {
    return this.#phase === 'work'
  }

  get isRolledBack(): boolean {
    return this.#phase === 'rollback'
  }

  get isJoined(): boolean {
    return this.#joined !== undefined
  }

  /** Marks the transaction rollback-only. Returns a function that withdraws the veto. */
  veto(reason: string): () => void {
    return this.#vetoes.add(reason)
  }

  async #enlist({ name, resource }: NamedResource): Promise<Enlisted> {
    const id = formatBranchId(this.id, this.#joined?.nameOf(name) ?? name)
    const deadline = this.#deadline
    const options: BranchOptions = {
      id,
      timeoutMs: this.#timeoutMs,
      lifetime: deadline,
      isReadOnly: this.#refusesWrites,
      isDetached: this.#joined !== undefined,
      passedOn: { mode: this.mode, hops: this.#joined?.hops ?? 0, deadline, transaction: this },
      // Few resources read the signal, and it is made on demand.
      get signal() {
        return deadline.signal
      },
    }
    const { kind = 'xa', isComposite = false } = resource
    try {
      const knowsWrites =
        kind === 'xa' ? isComposite || resourceDrivers.has(resource) : kind !== 'last'
      return {
        resource: name,
        id,
        branch: await resource.begin(options),
        kind,
        isComposite,
        knowsWrites,
      }
    } catch (cause) {
      throw deadline.aborted ? deadline.reason : beginFailure(this.id, name, cause)
    }
  }

  /**
   * Asks every participant for its vote. Rejects with the reason of the first one that votes no.
   *
   * Read-only branches commit immediately. They need no second phase.
   */
  async vote(rules: VotingRules): Promise<VoteResult> {
    assert(this.#phase === 'work', 'a transaction votes once, and never after its rollback')
    this.#phase = 'votes'
    this.#vetoes.throwIfAny()
    const enlisted = await Promise.all(this.#enlisted.values())
    this.#voters = enlisted
    const quick = enlisted.map(quickVoteOf).filter((vote) => vote !== undefined)
    const needsLog = enlisted.length > 1 || enlisted.some((one) => !rules.mayCommitAlone(one))
    if (this.#isReadOnly || !needsLog || quick.length < enlisted.length)
      return await this.#voteInSteps(enlisted, rules)
    const pendingVotes = quick.map((vote) => vote())
    return { is: 'prepared', branches: await tallyVotes(pendingVotes, rules), last: undefined }
  }

  /** First finds the branches that have written, and then prepares those. */
  async #voteInSteps(enlisted: readonly Enlisted[], rules: VotingRules): Promise<VoteResult> {
    const inspected = await Promise.all(
      enlisted.map(async ({ id, ...participant }) => {
        const evidence = await responseOf(participant.resource, participant.branch.changes())
        return { ...participant, key: evidence === undefined ? undefined : { id, evidence } }
      }),
    )
    // The time ran out meanwhile, and everything is rolled back.
    throwIfAborted(this.#deadline)
    if (this.#isReadOnly) for (const one of inspected) if (one.key) this.#onReadOnlyWrite(one)
    const written = inspected.flatMap(({ resource, kind, branch, key }) =>
      key === undefined ? [] : [{ branch, key: { resource, kind, ...key } }],
    )
    const isOnePhase =
      written.length === 1 &&
      inspected.every((one) => one.key === undefined || rules.mayCommitAlone(one))
    const [last, secondLast] = written.filter(({ key }) => key.kind === 'last' || isOnePhase)
    if (last !== undefined && secondLast !== undefined) {
      const text = `a transaction can have only one last resource, not '${last.key.resource}' and '${secondLast.key.resource}'`
      throw new TxError('invalid-option', text)
    }
    await tallyVotes(
      inspected.map(async ({ resource, branch, key }) => {
        if (key === undefined) await responseOf(resource, branch.commit())
        else if (branch !== last?.branch) await responseOf(resource, branch.prepare())
      }),
      rules,
    )
    const branches = written.filter((one) => one !== last).map(({ key }) => key)
    if (branches.length > 0) return { is: 'prepared', branches, last }
    return last === undefined ? { is: 'read-only' } : { is: 'single', last }
  }

  #onReadOnlyWrite({ resource, knowsWrites }: Pick<Enlisted, 'resource' | 'knowsWrites'>): void {
    if (!knowsWrites)
      return warnOnce(
        `isReadOnly has no effect on '${resource}', which cannot tell reads from writes`,
      )
    if (!this.#refusesWrites) {
      const text = `a read-only transaction may have written to '${resource}', and commits. Remove isReadOnly if it writes, or refuse writes with enforcesReadOnly`
      return warnOnce(text)
    }
    const text = `${this.id} is read-only, but has written to '${resource}', so everything was rolled back`
    throw new TxError('invalid-option', text, { transaction: this.id })
  }

  /** Records that the transaction has passed its commit point. */
  committed(): void {
    assert(this.#phase === 'votes', 'a transaction is decided once, and only after its votes')
    this.#phase = 'commit'
  }

  /** Releases the branches' connections. Recovery resolves any that are still prepared. */
  release(): void {
    for (const { branch } of this.#voters) branch.release?.()
  }

  /** Rolls back every branch. Resolves when all participants have been told, or cannot be reached. */
  async rollback(): Promise<void> {
    assert(this.#phase !== 'commit', 'a committed transaction is never rolled back')
    this.#phase = 'rollback'
    // No branch waits for another one. A branch may still wait for a connection that a second transaction
    // holds, while that transaction waits for one of ours.
    await Promise.allSettled(
      Array.from(this.#enlisted.values(), async (enlisted) => (await enlisted).branch.rollback()),
    )
  }
}

/** A new error even for a `TxError`, because transactions that wait for the same check share its error. */
function beginFailure(transaction: string, resource: string, cause: unknown): TxError {
  const details = { cause, transaction, kind: kindOf(cause) ?? 'unavailable' }
  if (cause instanceof TxError)
    return new TxError(cause.code, cause.message, { ...details, cause: cause.cause })
  return new TxError('rolled-back', `'${resource}' cannot begin: ${messageOf(cause)}`, details)
}

/** The function that prepares a branch in one round trip, if the branch offers that. */
function quickVoteOf({
  resource,
  id,
  kind,
  branch,
}: Enlisted): (() => Promise<DecidedBranch>) | undefined {
  const vote = branch.quickVote?.()
  if (vote === undefined) return undefined
  return async () => ({ resource, id, kind, evidence: await responseOf(resource, vote()) })
}

/** Waits for all votes. Unless they allow the commit, this rejects with the reason of the first no. */
async function tallyVotes<Result>(
  votes: readonly Promise<Result>[],
  rules: Pick<TxRules, 'decide'>,
): Promise<readonly Result[]> {
  const responses = await Promise.allSettled(votes)
  const cast = responses.map(({ status }): Vote => (status === 'fulfilled' ? 'yes' : 'no'))
  if (rules.decide(cast) === 'rollback')
    throw responses.find((response) => response.status === 'rejected')?.reason
  return responses.filter((response) => response.status === 'fulfilled').map(({ value }) => value)
}

/** Awaits a participant's response, and names the participant in its error. */
async function responseOf<Result>(resource: string, response: Promise<Result>): Promise<Result> {
  try {
    return await response
  } catch (cause) {
    const text = `'${resource}' cannot commit, so everything was rolled back: ${messageOf(cause)}`
    throw new TxError('rolled-back', text, { cause, kind: kindOf(cause) })
  }
}
