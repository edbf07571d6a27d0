import type { AbortSignal, Milliseconds, Signal } from '@lockstep/process'

/**
 * How one participant of a transaction ended.
 *
 * | end | what is known |
 * |---|---|
 * | `committed` | the changes are durable and visible |
 * | `rolled-back` | no change is left |
 * | `open` | the participant still works on it, or waits for the decision |
 * | `unknown` | the participant has forgotten the transaction, or cannot prove its commit after a crash |
 */
export type BranchEnd = 'committed' | 'rolled-back' | 'open' | 'unknown'

/** What finds a part of a transaction again in its database, after any crash. */
export interface BranchKey {
  /** The exact name under which the database keeps the prepared part. */
  readonly id: string
  /** The database's own proof of how the part ended, such as a transaction number. May be empty. */
  readonly evidence: string
}

/** What travels with a transaction from one service to the next. */
interface PassedOn {
  readonly mode: Mode
  /** The number of services between the coordinator and this process, with this one. */
  readonly hops: number
  readonly deadline: { readonly leftMs: Milliseconds }
}

/** What a new part of a transaction is told. */
export interface BranchOptions {
  /** The name to use when the part is prepared. Letters, digits and `-._/` only. */
  readonly id: string
  /** The transaction ends after this time. No lock may outlive it before the part is prepared. */
  readonly timeoutMs: Milliseconds
  /** The signal of the transaction. A coordinator always gives one. */
  readonly signal?: AbortSignal
  /**
   * True for the part of a service. Its decision may come to another process, so the prepared part must not
   * stay tied to a connection of this one.
   */
  readonly isDetached?: boolean
  /**
   * What a call of a service tells it about the transaction.
   *
   * @internal
   */
  readonly passedOn?: PassedOn
  /**
   * Is aborted like `signal`, and is the same object for all parts of one transaction.
   *
   * @internal
   */
  readonly lifetime?: Signal
}

/**
 * The part of a transaction in one database.
 *
 * The coordinator calls `changes` once, and then one of `prepare` and `commit`. It calls `rollback`
 * at any time before a `commit`. A method that rejects is a vote against the transaction.
 */
export interface Branch<Session = unknown> {
  /** What the program works with. It refuses everything after `changes` or `rollback`. */
  readonly session: Session
  /**
   * Ends the work. Returns the evidence of the changes, or `undefined` if the part only read. A
   * database that cannot tell returns empty evidence.
   */
  changes(): Promise<string | undefined>
  /**
   * Promises to commit whenever the coordinator says so. When this resolves, the promise and the
   * changes survive every crash.
   */
  prepare(): Promise<void>
  /**
   * Returns what does `changes` and `prepare` in one request, and resolves with the evidence. A part
   * offers this only if it has certainly written. The coordinator uses it if all parts offer it.
   */
  quickVote?(): (() => Promise<string>) | undefined
  /**
   * The last call after a quick vote, whatever became of the decision. The part gives back a connection
   * that it has kept for the decision. A promise stays.
   */
  release?(): void
  /** Commits without a promise first. If it rejects, `Resource.endOf` knows how it ended. */
  commit(): Promise<void>
  /** Undoes everything. Never rejects: recovery finds whatever is left. */
  rollback(): Promise<void>
}

/**
 * A database, or anything else that can take part in a transaction.
 *
 * Every method may be called again after a lost answer, and rejects while the database is away.
 */
export interface Resource<Session = unknown> {
  /** Default: `xa`. The log notes the kind, because only a resource of the same kind can end a part. */
  readonly kind?: ResourceKind
  /** True if one part can stand for several, as that of a service does. It never commits in one phase. */
  readonly isComposite?: boolean
  /**
   * Looks at the setup of the database when a coordinator opens. A `LockstepError` of the kind `invalid`
   * stops the coordinator from opening. Other errors are ignored, because the database may be away.
   */
  check?(): Promise<void>
  begin(options: BranchOptions): Promise<Branch<Session>>
  /**
   * The names of all prepared parts that begin with the prefix. A resource that stands for several calls `unreached`
   * for each of them that has not answered.
   */
  prepared(prefix: string, unreached?: (error: unknown) => void): Promise<readonly string[]>
  /** How long each of these parts has waited, by its name, if the database notes that. */
  ages?(prefix: string): Promise<ReadonlyMap<string, Milliseconds>>
  /** Ends a prepared part, and says how it truly ended. */
  finish(branch: BranchKey, decision: 'commit' | 'rollback'): Promise<BranchEnd>
  /** How a part ended. */
  endOf(branch: BranchKey): Promise<BranchEnd>
}

/**
 * How a participant takes part in a transaction.
 *
 * | mode | until the decision, the participant |
 * |---|---|
 * | `xa` | has promised to commit, and keeps its locks |
 * | `at` | has committed, and can undo that by images of the rows |
 * | `tcc` | has reserved what it needs |
 * | `saga` | has committed, and can undo that by code of the program |
 */
export type Mode = 'xa' | 'at' | 'tcc' | 'saga'

/**
 * How a resource ends its parts.
 *
 * A `last` resource cannot promise. Its part commits after all others have promised, and that commit is
 * the decision. An answer of its `endOf` must be final.
 */
export type ResourceKind = Mode | 'last'

/** One participant in several modes. Each transaction chooses one. */
export type InModes = { readonly [One in Mode]?: Resource }

/**
 * The participants of a coordinator, by the names that its log uses. A participant without modes takes
 * part in every transaction in its own way.
 */
export type Resources = Readonly<Record<string, Resource | InModes>>

/** What a program works with in one participant. */
export type SessionOf<One, In extends Mode = 'xa'> =
  One extends Resource<infer Session>
    ? Session
    : One extends { readonly [Chosen in In]: Resource<infer Session> }
      ? Session
      : never
