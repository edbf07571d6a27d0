import type { SqlDialect } from '@lockstep/drivers'
import type { Statement } from '../../local/port.ts'
import type { Names } from './names.ts'

/** The row events that triggers observe. */
export const events = ['insert', 'update', 'delete'] as const
export type RowEvent = (typeof events)[number]

/** A column that is not generated. */
export interface Column {
  readonly name: string
  readonly isKey: boolean
  /** The type information that the engine needs to write a value as a literal. */
  readonly type: string
}

/** A table's catalog metadata. */
export interface Table {
  readonly name: string
  readonly columns: readonly Column[]
  /** The names of all its triggers, ours too. */
  readonly triggers: readonly string[]
  /** The columns that an update changes without naming them. */
  readonly automaticColumns?: readonly string[]
  /** Why an event could not be undone in this kind of database. */
  refusalOf?(event: RowEvent): string | undefined
  /** An expression that says whether an event may change other rows without firing their triggers. */
  cascadesIf?(event: RowEvent, isKeyChanged: string): string
}

export interface ForeignKeyColumn {
  /** Tells the foreign keys of one child apart. */
  readonly id: string
  readonly child: string
  readonly from: string
  readonly to: string
  /** `1` if deleting the parent deletes or changes the child. */
  readonly cascades: string
}

/** A stored routine, or a view that calls one. */
export interface Routine {
  /** The key of its database's name. */
  readonly database: string
  readonly name: string
}

/** The ways in which a statement may change another database without naming one of its tables. */
export interface Paths {
  /** The views that do so as the target of a change. */
  readonly views: readonly string[]
  /** The routines that do so wherever they are used. */
  readonly routines: readonly Routine[]
}

interface CrossDatabasePaths {
  /** Those whose definitions show it. */
  readonly visible: Paths
  /** Also those that lead to a definition which the user may not read. */
  readonly possible: Paths
}

/** A name through which a statement may change tables that it does not name: a view, a routine or a cascade's parent. */
export interface Definition {
  readonly name: string
  /** SQL that names those tables. `undefined` if the user may not read it. */
  readonly text: string | undefined
  /** Whether any use may change them. Otherwise only a change of this name does. */
  readonly writes: boolean
}

/** The part of the schema that belongs to no single table. */
export interface Outline {
  readonly names: Names
  readonly definitions: readonly Definition[]
  /** The names of all tables, if there is a definition. */
  readonly tableNames: readonly string[]
  /** Only for a server with several databases. */
  readonly crossDatabasePaths?: CrossDatabasePaths
  /** What `Engine.keysVersion` gave before this was read. */
  readonly keysVersion: string
  /** What `Engine.outlineVersion` gave before this was read. Missing if that does not cover all of it. */
  readonly version?: string
}

/** What a branch's statement finds on its connection. */
interface Recording {
  readonly branch: string
  /** The key that the branch has generated last. */
  readonly insertId: bigint
}

/** Executes an application's statement. `send` passes SQL to the driver as the application would. */
export type Execute<Session> = <Result>(
  sql: unknown,
  values: unknown,
  send: (session: Session, sql: string, values: unknown) => Promise<Result>,
) => Promise<Result>

/** The differences between MySQL (with MariaDB) and SQLite in how triggers capture row images. */
export interface Engine {
  /** Statements that create `lockstep_change` and everything else that the triggers need. */
  readonly schema: readonly string[]
  /** Statements that create the tables which an earlier release lacks. An account that may create nothing does without. */
  readonly optionalSchema: readonly string[]
  /** An expression for the key that the connection has generated last. */
  readonly insertId: string
  /** Finds a function that describes the previous statement, which is one of AT's own. */
  readonly lostState: RegExp
  /** Finds a use of state that only the same connection has in a later statement. */
  readonly keptState?: RegExp
  readonly dialect: SqlDialect
  /** An expression for the branch that runs the statement. It is null for all other clients. */
  readonly branch: string
  /** An expression for the maximum size in bytes of one image. The statement that restores a row holds a whole one. */
  readonly imageBytesMax: string
  /** The keywords of an update that skips a row which would violate a constraint. */
  readonly updateOrSkip: string
  /** A query for the `name`, `relation` and `body` of each trigger in the database. */
  readonly allTriggers: string
  /** Rejects if the server is too old. */
  check(): Promise<void>
  outline(run: Statement): Promise<Outline>
  tableNames(run: Statement): Promise<readonly string[]>
  hasTable(run: Statement, name: string): Promise<boolean>
  /** Whether a name is surely a table's, and no view's. Only a server with round trips needs to tell. */
  readonly isBaseTable?: (run: Statement, name: string) => Promise<boolean>
  /** Those of the named tables that exist. */
  tables(run: Statement, names: readonly string[]): Promise<readonly Table[]>
  columns(run: Statement, table: string): Promise<readonly Column[]>
  foreignKeysTo(run: Statement, table: string): Promise<readonly ForeignKeyColumn[]>
  /** An expression that changes with the table's columns and triggers. */
  fingerprint(table: string): string
  /** A string that changes with the outline, and with all of a table that its fingerprint misses. It takes one query. */
  outlineVersion?(run: Statement): Promise<string>
  /** A string that changes when a foreign key may have changed. */
  keysVersion(run: Statement): Promise<string>
  /** Keeps migrations of a table out until the local transaction ends. The name is quoted. */
  lockSchema?(run: Statement, table: string): Promise<unknown>
  /** Drops a trigger if it is still on this table. Only for a server whose DDL is not transactional. */
  dropTriggerOn?(run: Statement, table: string, name: string): Promise<void>
  /** What to do if a change of triggers has failed for a missing right. `undefined` for every other error. */
  remedyFor?(error: unknown): string | undefined
  /** Drops the cache of `tables`, because the schema may have changed. */
  clearCache?(scope: 'all' | 'own database'): void
  /** An expression that writes values as exact literals, with commas between them and none within. */
  literals(values: readonly { readonly value: string; readonly type: string }[]): string
  /** Quotes a string literal. */
  text(text: string): string
  /** The end of a `create trigger`. The statements run only for a branch. */
  triggerBody(statements: readonly string[]): string
  /** A trigger body that makes the other modes respect global locks. `keys` and `cascades` are expressions. */
  guardBody(table: string, keys: readonly string[], cascades: string): string
  /** A statement of a trigger that fails with the text, if the condition holds. */
  failIf(condition: string, text: string): string
  /** The assignments with which a local transaction begins, so that the triggers record its changes until it ends. */
  assignmentsOf?(recording: Recording, decided: readonly string[]): string
  /** A condition that the branch in a column is not among those `decided`, whose global locks are released early. */
  isUndecided?(column: string): string
  /** For a database without variables: runs work while the triggers record its changes for the branch. */
  recording?<Value>(
    run: Statement,
    recording: Recording,
    work: () => Promise<Value>,
  ): Promise<Value>
  /** Runs work that the connection's settings must not affect. A trigger keeps the settings of its creation. */
  withFixedSettings<Value>(run: Statement, work: () => Promise<Value>): Promise<Value>
  /** Runs a statement without foreign keys. Only for a server that cannot delete a row that refers to itself. */
  withoutForeignKeys?(run: Statement, sql: string): Promise<unknown>
  /** Lets the statements that run during a rollback notice it. */
  leaveTraces?(run: Statement, branch: string): Promise<void>
  /** Removes what old rollbacks have left for those statements. */
  readonly sweepUndone?: (run: Statement) => Promise<void>
  /** Sets up a local transaction for a rollback. Returns the runner for its statements. */
  beginUndo(run: Statement): Promise<Statement>
}

/** Quotes an identifier. Both databases understand backticks. */
export function quoted(name: string): string {
  return `\`${name.replaceAll('`', '``')}\``
}

/** An expression for the image of some columns of a row, such as `old`. */
export function imageOf(engine: Engine, row: string, columns: readonly Column[]): string {
  const values = columns.map(({ name, type }) => ({ value: `${row}.${quoted(name)}`, type }))
  // An image that is too long for the server is null, and must not look like a missing row.
  return `coalesce(${engine.literals(values)}, '')`
}

/** The columns of the primary key. */
export function keyOf({ columns }: Pick<Table, 'columns'>): readonly Column[] {
  return columns.filter(({ isKey }) => isKey)
}
