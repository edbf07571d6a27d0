import type { SqlDriver } from '@lockstep/drivers'
import type { Fragment } from './tokens.ts'

export interface ShapeColumn {
  readonly name: string
  /** Whether a row image has its value. */
  readonly isStored: boolean
  /** Whether a condition can be tested on that value. */
  readonly isComparable: boolean
  /** Whether it equals that of no other row if an insert leaves it out: it is null, or from a generator. */
  readonly isFresh: boolean
  /** Whether a condition may use the number of its value, although an image has the name. */
  readonly isEnum?: boolean
  /** The type to which it rounds a new value, as a `DATE` does with a time of day. */
  readonly roundsTo?: string | null
  /** Gives a literal the column's type and collation. Only where images consist of literals. */
  typed?(literal: string): string
}

/** The columns and keys of a table or view. */
export interface Shape {
  /** In MySQL, the database. */
  readonly schema?: string
  /** The name by which the undo log finds it. */
  readonly name: string
  readonly columns: readonly ShapeColumn[]
  /** The columns of each unique index. `null` stands for an expression, a prefix or a condition. */
  readonly keys: readonly (readonly (string | null)[])[]
  /** Whether it may have undo records. */
  readonly isEnabled: boolean
  /** Whether a statement that changes no row may have an effect all the same, by a trigger. */
  readonly hasEffects?: boolean
  /** The query of a view. */
  readonly definition?: string | null
}

/** An undo record of a branch that has not ended. */
export interface PendingChange {
  readonly position: string
  readonly branch: string
  /** The index of its table among those that were asked for. */
  readonly table: number
  readonly relation: string
  readonly key: string
  readonly before: string | null
  readonly after: string | null
}

/** The undo log at one moment. */
export interface LogState {
  /** The server's time. */
  readonly time: string
  readonly changes: readonly PendingChange[]
  /** The traces of the recent rollbacks that may concern these tables. */
  readonly traces: readonly string[]
  /** The traces that the rollbacks of the pending changes would leave. */
  readonly pendingTraces: readonly string[]
}

/** A condition on the rows of a table, which it calls `alias`. */
export interface RowTest {
  readonly shape: Shape
  readonly alias: string
  readonly condition: Fragment
  /** The columns of that table which it may name. */
  readonly columns: ReadonlySet<ShapeColumn>
}

/** A statement of the application. */
export interface SentStatement {
  readonly sql: string
  readonly values: unknown
  /** Whether `mysql2` binds its values on the server. */
  readonly isPrepared?: boolean
}

export interface RowImage {
  readonly change: PendingChange
  readonly image: string
}

/** Reads what AT has changed and not decided yet. */
export interface ChangeLog {
  readonly driver: SqlDriver
  /** `name` has the parts as a statement writes them. */
  shapeOf(name: readonly string[]): Promise<Shape | undefined>
  /** `since` is the time of an earlier state. No rollback of a change after that state is left out. */
  state(tables: readonly Shape[], since: string | undefined): Promise<LogState>
  /** The images that pass. `undefined` if the server cannot tell. */
  matching(
    test: RowTest,
    images: readonly RowImage[],
    statement: SentStatement,
  ): Promise<readonly RowImage[] | undefined>
}

/** The same for a database in which branches can end while a statement runs. */
export interface UndoLog extends ChangeLog {
  /** Whether it reads on another connection, which does not see the transaction's own changes. */
  readonly isOutside: boolean
  /** Whether AT is set up in this database. */
  exists(): Promise<boolean>
  /** Whether these ended branches, which had changed the table, are known to have committed. */
  haveCommitted(table: Shape, branches: readonly string[]): Promise<boolean>
  /** Whether a row of the table may pass. Only for a server that does not lock the row of a duplicate key. */
  hasRow?(test: RowTest, statement: SentStatement): Promise<boolean>
}

/** Reads a row with the columns of `PendingChange`, where `item`, `row_key`, `image_before` and `image_after` avoid reserved words. */
export function pendingChangeOf(row: Readonly<Record<string, string | null>>): PendingChange {
  return {
    position: String(row['position']),
    branch: String(row['branch']),
    table: Number(row['item']),
    relation: String(row['relation']),
    key: String(row['row_key']),
    before: row['image_before'] ?? null,
    after: row['image_after'] ?? null,
  }
}
