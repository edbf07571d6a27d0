import type { TransactionId } from './transaction-id.ts'

/** A participant's response to prepare. */
export type Vote = 'yes' | 'no'

/** A snapshot of the coordinator's state at the start of a recovery scan. */
export interface RecoverySnapshot {
  readonly coordinator: string
  readonly life: string
  /** Every incarnation of this coordinator that its log knows, including the current one. */
  readonly lives: ReadonlySet<string>
  /** The number that the next transaction of this incarnation gets. */
  readonly next: number
  /** The transactions that `run` still works on. */
  readonly active: ReadonlySet<string>
  /** The transactions whose commit is in the log. */
  readonly committed: ReadonlySet<string>
}

/**
 * The decisions on which atomicity rests. A flaw of the lab replaces one of them.
 *
 * Sections are those of Mohan, Lindsay and Obermarck, 'Transaction management in the R* distributed
 * database management system', 1986.
 */
export interface TxRules {
  /** A transaction commits only if every participant voted yes (section 2). */
  decide(votes: readonly Vote[]): 'commit' | 'rollback'
  /**
   * Whether the only participant that has written may commit in one phase, without a record in the log.
   *
   * A service may not, because its commit is not one step:
   *
   * 1. The service has prepared in two databases, and is told to commit.
   * 2. It commits in the first one, and crashes.
   * 3. Recovery finds the second branch, and no decision. It rolls that branch back.
   */
  mayCommitAlone(writer: { readonly isComposite: boolean }): boolean
  /**
   * Whether recovery may roll back a prepared branch that it found.
   *
   * No record means rollback: this is presumed abort (section 3). It holds only for a transaction that can no
   * longer commit. So the branch is left alone in these cases:
   *
   * - another coordinator made it;
   * - the commit is in the log;
   * - `run` worked on it when the scan began, or began later;
   * - the log does not know its incarnation. Then the log is an old copy, and the decision may be lost.
   */
  mayRollBack(transaction: string, id: TransactionId, known: RecoverySnapshot): boolean
}

/** The correct rules. */
export const soundRules: TxRules = {
  decide: (votes) => (votes.every((vote) => vote === 'yes') ? 'commit' : 'rollback'),
  mayCommitAlone: ({ isComposite }) => !isComposite,
  mayRollBack: (transaction, { coordinator, life, number }, known) =>
    coordinator === known.coordinator &&
    known.lives.has(life) &&
    !known.committed.has(transaction) &&
    !known.active.has(transaction) &&
    (life !== known.life || number < known.next),
}
