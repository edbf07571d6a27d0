import type { SqlDriver, TextRow } from '@lockstep/drivers'
import type { Fragment, Tokens } from './tokens.ts'

/** The images of a rollback are kept for this long. A statement that takes longer assumes that they concerned it. */
export const undoneSeconds = 600

export interface ShapeColumn {
  readonly name: string
  /** Whether it belongs to the primary key. */
  readonly isKey: boolean
  /** Whether a row image has its value. */
  readonly isStored: boolean
  /** Whether a condition can be tested on that value. */
  readonly isComparable: boolean
  /** Whether it equals that of no other row if an insert leaves it out: it is null, or from a generator. */
  readonly isFresh: boolean
  /** Whether a condition may use the number of its value, although an image has the name. */
  readonly isEnum?: boolean
  /** The expression of its default. */
  readonly fallback?: string | null
  /** The type to which it rounds a new value, as a `DATE` does with a time of day. */
  readonly roundsTo?: string | null
}

/** The columns and keys of a table or view. */
export interface Shape {
  /** The name by which the undo log finds it. */
  readonly name: string
  readonly columns: readonly ShapeColumn[]
  /** The columns of each unique index. `null` stands for an expression, a prefix or a condition. */
  readonly keys: readonly (readonly (string | null)[])[]
  /** Whether it may have undo records. */
  readonly isEnabled: boolean
  /** Whether a statement that changes no row may have an effect all the same, by a trigger or a rule. */
  readonly hasEffects?: boolean
  /** Only for a server that also has tables without transactions. */
  readonly hasTransactions?: boolean
  /** The bodies of the application's triggers. */
  readonly triggers?: readonly string[]
  /** The query of a view. */
  readonly definition?: string | null
}

/** A table whose rows a statement locks, and its name there. */
export interface LockedTable<Table extends Shape = Shape> {
  readonly shape: Table
  readonly alias: string
}

/** A statement's `LIMIT`. */
export interface Limit {
  /** Numbers and parameters, whose sum is the number of rows that the statement reaches. */
  readonly counts: Tokens
  /** A condition that an image sorts among the first `count` matching rows of the table. */
  isAmongFirst(count: number): Fragment
}

/** A condition on the rows of a table, which it calls `alias`. */
export interface RowTest {
  readonly alias: string
  readonly condition: Fragment
  /** The columns of that table which it may name. */
  readonly columns: ReadonlySet<ShapeColumn>
  /** The names of the tables that it reads. */
  readonly reads: readonly string[]
  /** False if it may select rows on which the statement does not depend. */
  readonly isExact: boolean
  readonly limit?: Limit
}

/** A statement of the application. */
export interface SentStatement {
  readonly sql: string
  readonly values: unknown
  /** Whether `mysql2` binds its values on the server. */
  readonly isPrepared?: boolean
  /** A cursor of `pg` sends its own text, and keeps its rows to itself. */
  readonly isCursor?: boolean
}

/** Where other branches have changes that are undecided, or were undone recently. */
export interface Activity {
  /** The server's time. */
  readonly time: string
  /** For each table, the names of those of its partitions that have such changes. A plain table is its only partition. */
  readonly relations: readonly (readonly string[])[]
}

/** Asks which of those changes have an image that passes a test. */
export interface ChangeQuery<Table extends Shape = Shape> {
  readonly shape: Table
  readonly relation: string
  /** Without one, every image passes. */
  readonly test: RowTest | undefined
  /** `current`: only the image that a row under a global lock has now. */
  readonly images: 'all' | 'current'
  /** The time of an earlier `Activity`. No rollback of a change after that is left out. */
  readonly since: string
  /** Whether to list the branches too of which no image passes. */
  readonly listsAll: boolean
}

/** What one branch has changed in one table. */
export interface BranchChanges {
  /** The name of the trace that their rollback leaves. */
  readonly trace: string
  /** `null` once they are undone. */
  readonly branch: string | null
  /** The key of a row that passes, or `null`. A rollback that has kept no images counts as passing. */
  readonly key: string | null
}

/** Reads what other branches of AT have changed and not decided yet. */
export interface UndoLog<Table extends Shape = Shape> {
  readonly driver: SqlDriver
  /** Whether it reads on another connection, which does not see the transaction's own changes. */
  readonly isOutside: boolean
  /** Whether AT is set up in this database. */
  exists(): Promise<boolean>
  /** `name` has the parts as a statement writes them. */
  shapeOf(name: readonly string[]): Promise<Table | undefined>
  /** The bodies of the application's routines that have one of these names, and may have effects. */
  routines?(names: readonly string[]): Promise<readonly string[]>
  activity(tables: readonly Table[], since: string | undefined): Promise<Activity>
  /** `undefined` if the server cannot run the test. */
  changes(
    query: ChangeQuery<Table>,
    statement: SentStatement,
  ): Promise<readonly BranchChanges[] | undefined>
  /** Those of the branches that have not ended. Only for a database in which they can end during a statement. */
  openAmong?(table: Table, branches: readonly string[]): Promise<readonly string[]>
  /** Whether these ended branches, which had changed the table, are known to have committed. */
  haveCommitted?(table: Table, branches: readonly string[]): Promise<boolean>
  /** Whether a row of the table may pass. Only for a server that does not lock the row of a duplicate key. */
  hasRow?(table: Table, test: RowTest, statement: SentStatement): Promise<boolean>
  /** An expression for a row's primary key, as a string. */
  rowKey(table: LockedTable<Table>): string
  /** A condition that an image has one of these values of `rowKey`. */
  hasKeyAmong(table: LockedTable<Table>, keys: readonly string[]): string
  /**
   * A condition for the application's statement that leaves out the rows under others' global locks. `met` has the
   * keys of such rows that earlier attempts have returned.
   */
  isUnlocked(table: LockedTable<Table>, met: readonly string[]): Promise<string>
}

/** Reads a row with the columns `trace`, `branch` and `row_key`. The application's client may return buffers. */
export function branchChangesOf({ trace, branch, row_key: key }: TextRow): BranchChanges {
  return { trace: String(trace), branch: branch?.toString() ?? null, key: key?.toString() ?? null }
}
