/**
 * A statement can end its transaction: `commit` anywhere, and in MySQL also DDL, `lock tables` or a procedure. The server
 * would then commit each further statement alone. A guard keeps those in a transaction, as JDBC does with autocommit off.
 */
import { sqlFailureOf } from '@lockstep/drivers'
import { codeOf } from '@lockstep/drivers/internal'
import { warn } from '@lockstep/process/internal'
import { type DataSource, ignoresGlobalTransactions, type SqlConnection } from './data-source.ts'

/** Watches one transaction. Ordinary reads and writes cost no extra round trip. */
export interface EarlyEndGuard {
  /** The latest statement that has ended the transaction, without its strings. It is final after `beforeEnd`. */
  readonly endedBy: string | undefined
  beforeStatement(sql: string): Promise<void>
  onFailure?(error: unknown): void
  beforeEnd(): Promise<void>
  /** Restores the connection's settings after the end. */
  restore?(): Promise<void>
}

type Run = (sql: string) => Promise<unknown>

/** `begin` has the statements that began the transaction. A source without a dialect gets no guard. */
export function earlyEndGuardOf(
  source: DataSource,
  connection: SqlConnection,
  begin: readonly string[],
): EarlyEndGuard | undefined {
  const run: Run = (sql) => connection.execute(sql, [])
  if (source.dialect === 'mysql')
    return new ImplicitEndGuard(run, begin.slice(0, -1), !ignoresGlobalTransactions(source))
  return source.dialect && new ExplicitEndGuard(run, begin, source.dialect)
}

const warnedSources = new WeakSet<DataSource>()

/** Warns of every rollback that came too late, and of the first such commit. */
export function warnOfEarlyEnd(
  source: DataSource,
  statement: string,
  end: 'commit' | 'rollback',
): void {
  if (end === 'commit' && warnedSources.has(source)) return
  warnedSources.add(source)
  const effect =
    end === 'commit'
      ? 'the transaction was not atomic'
      : 'the rollback undid only the changes after it'
  const start = statement.replaceAll(/\s+/g, ' ').trim().slice(0, 60)
  warn(
    `the statement '${start}' ended its transaction early, so ${effect}. Run it outside of the transaction`,
  )
}

const ends = String.raw`commit|abort|prepare\s+transaction|rollback(?!(?:\s+\w+)?\s+to\b)`
/** After a semicolon, `end` may close the body of a trigger or a function. */
const explicitEnd = new RegExp(
  String.raw`(?:^|;)\s*(?:${ends})\b|^\s*end\b|^\s*begin\b[^]*;\s*end\b`,
  'i',
)
/** A program may have committed in order to run one of these, which fail in a transaction. */
const needsNoTransaction =
  /^\s*(?:vacuum|reindex|cluster|discard|pragma|attach|detach|alter\s+system|\w+\s+(?:database|tablespace))\b|\bconcurrently\b/i

/** In PostgreSQL and SQLite, a successful statement ends a transaction only if its SQL says so. */
class ExplicitEndGuard implements EarlyEndGuard {
  endedBy: string | undefined
  readonly #run: Run
  readonly #begin: readonly string[]
  readonly #dialect: 'postgres' | 'sqlite'
  #isOpen = true

  constructor(run: Run, begin: readonly string[], dialect: 'postgres' | 'sqlite') {
    this.#run = run
    this.#begin = begin
    this.#dialect = dialect
  }

  async beforeStatement(sql: string): Promise<void> {
    const code = codeOf(sql, this.#dialect)
    this.#isOpen ||= /^\s*(?:begin|start)\b/i.test(code)
    if (!this.#isOpen && !needsNoTransaction.test(code)) await this.#reopen()
    if (!explicitEnd.test(code)) return
    this.endedBy = code
    this.#isOpen = false
  }

  async beforeEnd(): Promise<void> {
    if (!this.#isOpen) await this.#reopen()
  }

  async #reopen(): Promise<void> {
    for (const statement of this.#begin) await this.#run(statement)
    this.#isOpen = true
  }
}

/** One statement that cannot end a transaction. The functions and triggers that it runs may not commit. */
const harmless =
  /^[\s(]*(?:select|insert|update|delete|replace|with|do|show|get|explain|savepoint|release|rollback(?:\s+work)?\s+to|set\s+@\w+)\b[^;]*(?:;\s*)?$/i
/** These describe the previous statement, so none of ours may come in between. */
const readsDiagnostics = /\b(?:row_count|warning_count|warnings|diagnostics)\b/i
const savepoint = 'savepoint lockstep_statement'

/**
 * In MySQL and MariaDB the SQL does not show an end. So autocommit goes off before the first statement that is not
 * harmless, and a savepoint shows whether the transaction has outlived each such statement.
 */
class ImplicitEndGuard implements EarlyEndGuard {
  endedBy: string | undefined
  readonly #run: Run
  readonly #settings: readonly string[]
  readonly #mayBeVirtual: boolean
  #isAutocommitOff = false
  /** The statement after the savepoint. */
  #unchecked: string | undefined

  constructor(run: Run, settings: readonly string[], mayBeVirtual: boolean) {
    this.#run = run
    this.#settings = settings
    this.#mayBeVirtual = mayBeVirtual
  }

  async beforeStatement(sql: string): Promise<void> {
    const code = codeOf(sql, 'mysql')
    const isHarmless = harmless.test(code)
    if (isHarmless && (this.#unchecked === undefined || readsDiagnostics.test(code))) return
    if (await this.#hasJustEnded()) await this.#resume()
    if (isHarmless) return
    if (!this.#isAutocommitOff) {
      // A pool for ORMs ignores savepoints in another's transaction, which restoring autocommit would commit.
      if (this.#mayBeVirtual && (await this.#releaseSavepoint())) return
      await this.#run('set @lockstep_autocommit = @@autocommit, autocommit = 0')
      this.#isAutocommitOff = true
    }
    await this.#run(savepoint)
    this.#unchecked = code
  }

  /** A deadlock removes the savepoint too, but it rolls everything back. */
  onFailure(error: unknown): void {
    if (sqlFailureOf(error) === 'conflict') this.#unchecked = undefined
  }

  async beforeEnd(): Promise<void> {
    await this.#hasJustEnded()
  }

  async restore(): Promise<void> {
    if (!this.#isAutocommitOff) return
    // Both statements below would commit what a failed end has left.
    await this.#run('rollback and no chain no release')
    if (this.endedBy !== undefined) await this.#run('unlock tables')
    await this.#run('set autocommit = @lockstep_autocommit')
  }

  async #hasJustEnded(): Promise<boolean> {
    const statement = this.#unchecked
    this.#unchecked = undefined
    if (statement === undefined || (await this.#releaseSavepoint())) return false
    this.endedBy = statement
    return true
  }

  async #resume(): Promise<void> {
    await this.#run('set autocommit = 0')
    // An isolation level lasts for one transaction. The server refuses it if the next one has already begun.
    for (const setting of this.#settings) await this.#run(setting).catch(() => undefined)
  }

  /** Returns whether it existed. A broken connection fails the next statement. */
  #releaseSavepoint(): Promise<boolean> {
    return this.#run(`release ${savepoint}`).then(
      () => true,
      () => false,
    )
  }
}
