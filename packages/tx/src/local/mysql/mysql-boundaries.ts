/** How a local transaction begins and ends. */
import type { SqlServer } from '@lockstep/drivers'
import { isBefore } from '@lockstep/drivers/internal'

/** What decides how a transaction begins and ends. */
interface TransactionOptions {
  readonly isolation: 'read committed' | undefined
  readonly assignments: string | undefined
  /** Set for one query, which needs no `start transaction`. */
  readonly isReadOnly: boolean
  /** Set for queries that need no transaction. */
  readonly isBare: boolean
  /** The end of a `commit` or `rollback`. */
  readonly completion: string
  /** The server, unless a proxy stands before it. */
  readonly direct: SqlServer | undefined
}

/** The variable with the isolation level of a server. */
function isolationVariableOf({ product, version }: SqlServer): string {
  return product === 'MariaDB' && isBefore(version, '11.1')
    ? 'tx_isolation'
    : 'transaction_isolation'
}

/** The statements around a transaction's work. */
interface Boundaries {
  readonly begin: readonly string[]
  readonly commit: readonly string[]
  readonly rollback: readonly string[]
}

/** Without it, the triggers would record the changes of the connection's next user. */
const endRecording = '@lockstep_branch = null'

/** A proxy may choose the server's connection only at `start transaction`, and may not understand a combined `set`. */
export function boundariesOf(options: TransactionOptions): Boundaries {
  const { isolation, assignments, isReadOnly, isBare, direct, completion } = options
  const [commit, rollback] = [`commit${completion}`, `rollback${completion}`]
  // The application may have turned `autocommit` off since the probe, and then even a read opens a transaction.
  if (isBare) return { begin: [], commit: [rollback], rollback: [rollback] }
  if (isReadOnly) {
    const begin = `set transaction ${isolation ? `isolation level ${isolation}, ` : ''}read only`
    return { begin: [begin], commit: [commit], rollback: [rollback] }
  }
  if (direct !== undefined && isolation !== undefined && assignments !== undefined)
    return combinedBoundaries(isolationVariableOf(direct), assignments, rollback)
  const [starts, ends] =
    assignments === undefined ? [[], []] : [[`set ${assignments}`], [`set ${endRecording}`]]
  const level = isolation === undefined ? [] : [`set transaction isolation level ${isolation}`]
  return {
    begin: [...level, 'start transaction', ...starts],
    commit: [...ends, commit],
    rollback: [...ends, rollback],
  }
}

/**
 * One `set` begins the transaction and the recording, and another ends both: turning `autocommit` on commits.
 *
 * Such a commit would not reset the level of a single transaction, so the session's level is set and restored. The
 * former is set too, because the server refuses that within a transaction which the application has left open.
 */
function combinedBoundaries(level: string, assignments: string, rollback: string): Boundaries {
  const save = `@lockstep_level = @@session.${level}, @lockstep_autocommit = @@autocommit`
  const isolate = `@@${level} = 'READ-COMMITTED', @@session.${level} = 'READ-COMMITTED'`
  const restore = `@@autocommit = @lockstep_autocommit, @@session.${level} = @lockstep_level`
  const end = `set ${endRecording}, @@autocommit = 1, ${restore}`
  return {
    begin: [`set ${save}, ${isolate}, @@autocommit = 0, ${assignments}`],
    commit: [end],
    rollback: [rollback, end],
  }
}
