import type { AbortSignal, Milliseconds, Signal } from '@lockstep/process'

/**
 * The outcome of a branch.
 *
 * | outcome | what is known |
 * |---|---|
 * | `committed` | the changes are durable and visible |
 * | `rolled-back` | no change is left |
 * | `open` | the participant still works on it, or waits for the decision |
 * | `unknown` | the participant has forgotten the transaction, or cannot prove its commit after a crash |
 */
export type BranchEnd = 'committed' | 'rolled-back' | 'open' | 'unknown'

/** Identifies a branch in its database, also after a crash. */
export interface BranchKey {
  /** The exact name under which the database keeps the prepared branch. */
  readonly id: string
  /** The database's own proof of the branch's outcome, such as a transaction number. May be empty. */
  readonly evidence: string
}

/** What a coordinator knows about a request of phase two. A resource may ignore it. */
export interface FinishOptions {
  /** Set if the commit is durable in the decision log, and the application does not wait for this request. */
  readonly isBackground?: boolean
}

/** The transaction context that propagates from one service to the next. */
interface PropagatedContext {
  /** The key of its fencing tokens. */
  readonly transaction?: object
  readonly mode: Mode
  /** The number of services between the coordinator and this process, with this one. */
  readonly hops: number
  readonly deadline: { readonly leftMs: Milliseconds }
}

/** Options of a new branch. */
export interface BranchOptions {
  /** The name to use when the branch is prepared. Letters, digits and `-._/` only. */
  readonly id: string
  /** The transaction's timeout. No lock may outlive it before the branch is prepared. */
  readonly timeoutMs: Milliseconds
  /** The signal of the transaction. A coordinator always gives one. */
  readonly signal?: AbortSignal
  /**
   * True for the branch of a service. Its decision may come to another process, so the prepared branch must
   * not stay tied to a connection of this one.
   */
  readonly isDetached?: boolean
  /** Whether the transaction must not write. A branch that reports changes then rolls it back. */
  readonly isReadOnly?: boolean
  /**
   * The context to propagate to a called service.
   *
   * @internal
   */
  readonly passedOn?: PropagatedContext
  /**
   * Aborted like `signal`, and is the same object for all branches of one transaction.
   *
   * @internal
   */
  readonly lifetime?: Signal
}

/**
 * The branch of a transaction in one database.
 *
 * The coordinator calls `changes` once, and then one of `prepare` and `commit`. It calls `rollback` at any
 * time before a `commit`. A method that rejects is a vote against the transaction.
 */
export interface Branch<Session = unknown> {
  /** The application's session. It refuses everything after `changes` or `rollback`. */
  readonly session: Session
  /**
   * Ends the work. Returns the evidence of the changes, or `undefined` if the branch only read. A database
   * that cannot tell returns empty evidence.
   */
  changes(): Promise<string | undefined>
  /** Prepares the branch. When this resolves, its changes survive any crash, and it can commit on request. */
  prepare(): Promise<void>
  /**
   * Returns a function that does `changes` and `prepare` in one request, and resolves with the evidence. A
   * branch offers this only if it has certainly written. The coordinator uses it if all branches offer it.
   */
  quickVote?(): (() => Promise<string>) | undefined
  /**
   * The last call after a quick vote, whatever became of the decision. The branch releases a connection that
   * it has kept for the decision. It stays prepared.
   */
  release?(): void
  /** Commits in one phase. If it rejects, `Resource.endOf` gives the outcome. */
  commit(): Promise<void>
  /** Rolls the branch back. Never rejects: recovery finds whatever is left. */
  rollback(): Promise<void>
}

/**
 * A database, or anything else that can take part in a transaction.
 *
 * Every method may be retried after a lost response, and rejects while the database is unavailable.
 */
export interface Resource<Session = unknown> {
  /** Default: `xa`. The log records the kind, because only a resource of the same kind can resolve a branch. */
  readonly kind?: ResourceKind
  /** True if one branch can stand for several, as that of a service does. It never commits in one phase. */
  readonly isComposite?: boolean
  /**
   * Validates the database's setup when a coordinator opens. A `LockstepError` of the kind `invalid` stops
   * the coordinator from opening. Other errors are ignored, because the database may be unavailable.
   */
  check?(): Promise<void>
  begin(options: BranchOptions): Promise<Branch<Session>>
  /**
   * The names of all prepared branches that begin with the prefix. A resource that stands for several calls
   * `unreached` for each of them that has not responded.
   */
  prepared(prefix: string, unreached?: (error: unknown) => void): Promise<readonly string[]>
  /** How long each of these branches has waited, by its name, if the database records that. */
  ages?(prefix: string): Promise<ReadonlyMap<string, Milliseconds>>
  /** Commits or rolls back a prepared branch, and returns its actual outcome. */
  finish(
    branch: BranchKey,
    decision: 'commit' | 'rollback',
    options?: FinishOptions,
  ): Promise<BranchEnd>
  /** Returns a branch's outcome. */
  endOf(branch: BranchKey): Promise<BranchEnd>
}

/**
 * How a participant takes part in a transaction.
 *
 * | mode | until the decision, the participant |
 * |---|---|
 * | `xa` | has prepared, and keeps its locks |
 * | `at` | has committed, and can undo that by row images |
 * | `tcc` | has reserved what it needs |
 * | `saga` | has committed, and can compensate in application code |
 */
export type Mode = 'xa' | 'at' | 'tcc' | 'saga'

/**
 * A resource's commit protocol.
 *
 * A `last` resource cannot prepare. Its branch commits after all others have prepared, and that commit is the
 * decision. A result of its `endOf` must be final.
 */
export type ResourceKind = Mode | 'last'

/** One participant in several modes. Each transaction chooses one. */
export type InModes = { readonly [One in Mode]?: Resource }

/**
 * The participants of a coordinator, by the names that its log uses. A participant without modes takes
 * part in every transaction in its own way.
 */
export type Resources = Readonly<Record<string, Resource | InModes>>

/** The session type of a participant in a mode. */
export type SessionOf<One, In extends Mode = 'xa'> =
  One extends Resource<infer Session>
    ? Session
    : One extends { readonly [Chosen in In]: Resource<infer Session> }
      ? Session
      : never
