/**
 * Abstract factory: one object makes a whole family of products that fit each other.
 *
 * ```text
 *               ┌─ postgres ─▶ name "a", placeholder $1, ON CONFLICT
 * script ──▶ Dialect<F>
 *               └─ mariadb ──▶ name `a`, placeholder ?, ON DUPLICATE KEY
 * ```
 *
 * A `Dialect` makes the SQL of one database: quoted names, placeholders, upserts, and the verbs of two-phase
 * commit. A script written for `Dialect<F>` runs on every database.
 *
 * The type of each product names its family. So a PostgreSQL name in a MariaDB statement does not compile.
 * Without types, it throws.
 *
 * When not to use it: for a single product, use a factory method. If the products need not fit each other,
 * use separate functions.
 *
 * Lockstep has the idea in `packages/sim/src/lab/lab.ts`: a lab makes processes, clients, invariants,
 * checkers and views that fit each other.
 */
import { Sql, type SqlValue } from './sql-text.ts'

/** The statements that take a transaction through two-phase commit, in order. */
export interface TwoPhase<F extends string> {
  begin(id: string): readonly Sql<F>[]
  /** Ends the work and makes it durable. The decision to commit or to roll back comes later. */
  prepare(id: string): readonly Sql<F>[]
  commit(id: string): readonly Sql<F>[]
  rollback(id: string): readonly Sql<F>[]
}

/** The SQL dialect of one database: an abstract factory of fragments that fit each other. */
export interface Dialect<F extends string> {
  readonly family: F
  /** Quotes an identifier, which may contain anything but NUL. */
  name(text: string): Sql<F>
  /** Makes a placeholder bound to a value. */
  value(value: SqlValue): Sql<F>
  /** A template tag that joins SQL text and fragments of this dialect. */
  sql(texts: TemplateStringsArray, ...parts: readonly Sql<NoInfer<F>>[]): Sql<F>
  /** Inserts a row, or updates the row with the same key. Throws `RangeError` without a key. */
  upsert(table: string, key: readonly string[], row: Readonly<Record<string, SqlValue>>): Sql<F>
  /** The statements of two-phase commit, if the database has them. */
  readonly twoPhase: TwoPhase<F> | undefined
  /**
   * Returns the text of a statement. Send it with the `values` of the statement, in their order.
   */
  render(statement: Sql<NoInfer<F>>): string
}

/** The differences between the dialects. */
interface DialectSpec<F extends string> {
  readonly family: F
  readonly quote: string
  readonly placeholder: (index: number) => string
  /** The end of an upsert; the names are already quoted. */
  readonly onConflict: (key: readonly string[], others: readonly string[]) => string
  readonly twoPhase?: (literal: (id: string) => string) => {
    readonly [V in keyof TwoPhase<F>]: (id: string) => readonly string[]
  }
}

function dialect<F extends string>(spec: DialectSpec<F>): Dialect<F> {
  const { family, quote } = spec
  const quoted = (text: string): string => {
    if (text.includes('\0')) throw new RangeError('a name must not contain a NUL character')
    return quote + text.replaceAll(quote, quote + quote) + quote
  }
  const raw = (text: string): Sql<F> => Sql.raw(family, text)
  const statements = (make: (id: string) => readonly string[]) => (id: string) => make(id).map(raw)
  const verbs = spec.twoPhase?.(literal)
  return Object.freeze({
    family,
    name: (text: string) => raw(quoted(text)),
    value: (value: SqlValue) => Sql.value(family, value),
    sql: (texts: TemplateStringsArray, ...parts: readonly Sql<F>[]) =>
      parts.reduce(
        (text, part, at) => text.with(part, raw(texts[at + 1] ?? '')),
        raw(texts[0] ?? ''),
      ),
    upsert(table: string, key: readonly string[], row: Readonly<Record<string, SqlValue>>) {
      const columns = Object.keys(row)
      if (key.length === 0 || !key.every((column) => columns.includes(column)))
        throw new RangeError(
          'an upsert needs at least one key column, and a value for each key column',
        )
      const others = columns.filter((column) => !key.includes(column))
      const head = `INSERT INTO ${quoted(table)} (${columns.map(quoted).join(', ')}) VALUES (`
      const values = Object.values(row).flatMap((value, at) => [
        ...(at === 0 ? [] : [raw(', ')]),
        Sql.value(family, value),
      ])
      const tail = `) ${spec.onConflict(key.map(quoted), others.map(quoted))}`
      return raw(head).with(...values, raw(tail))
    },
    twoPhase: verbs && {
      begin: statements(verbs.begin),
      prepare: statements(verbs.prepare),
      commit: statements(verbs.commit),
      rollback: statements(verbs.rollback),
    },
    render: (statement: Sql<F>) => raw('').with(statement).render(spec.placeholder),
  })
}

/** Writes a transaction id as a literal, because these statements take no placeholders. */
function literal(id: string): string {
  if (!/^[\w.:-]{1,64}$/.test(id))
    throw new RangeError(
      `a transaction id has 1 to 64 characters of A-Z a-z 0-9 _ . : -, not '${id}'`,
    )
  return `'${id}'`
}

const onConflictClause = (key: readonly string[], others: readonly string[]): string => {
  const updates = others.map((column) => `${column} = excluded.${column}`).join(', ')
  const action = others.length === 0 ? 'NOTHING' : `UPDATE SET ${updates}`
  return `ON CONFLICT (${key.join(', ')}) DO ${action}`
}

/**
 * PostgreSQL: `"name"`, `$1`, `ON CONFLICT`, `PREPARE TRANSACTION`.
 *
 * @example
 * ```ts
 * import { postgres } from '@lockstep/patterns/creational/abstract-factory'
 *
 * const query = postgres.sql`SELECT * FROM ${postgres.name('user')} WHERE id = ${postgres.value(7)}`
 * if (postgres.render(query) !== 'SELECT * FROM "user" WHERE id = $1')
 *   throw new Error('PostgreSQL writes "name" and $1')
 * ```
 */
export const postgres: Dialect<'postgres'> = dialect({
  family: 'postgres',
  quote: '"',
  placeholder: (index) => `$${index + 1}`,
  onConflict: onConflictClause,
  twoPhase: (id) => ({
    begin: () => ['BEGIN'],
    prepare: (name) => [`PREPARE TRANSACTION ${id(name)}`],
    commit: (name) => [`COMMIT PREPARED ${id(name)}`],
    rollback: (name) => [`ROLLBACK PREPARED ${id(name)}`],
  }),
})

/**
 * MariaDB: `` `name` ``, `?`, `ON DUPLICATE KEY UPDATE`, the `XA` verbs.
 *
 * @example
 * ```ts
 * import { mariadb } from '@lockstep/patterns/creational/abstract-factory'
 *
 * const [end, prepare] = mariadb.twoPhase?.prepare('t1') ?? []
 * if (end === undefined || mariadb.render(end) !== "XA END 't1'" || !prepare)
 *   throw new Error('XA END comes first')
 * ```
 */
export const mariadb: Dialect<'mariadb'> = dialect({
  family: 'mariadb',
  quote: '`',
  placeholder: () => '?',
  onConflict: (key, others) => {
    // If the key is the whole row, a key column is set to itself, so that the row does not change.
    const updates = others.map((column) => `${column} = VALUES(${column})`)
    const action = updates.length === 0 ? `${key[0]} = ${key[0]}` : updates.join(', ')
    return `ON DUPLICATE KEY UPDATE ${action}`
  },
  twoPhase: (id) => ({
    begin: (name) => [`XA START ${id(name)}`],
    prepare: (name) => [`XA END ${id(name)}`, `XA PREPARE ${id(name)}`],
    commit: (name) => [`XA COMMIT ${id(name)}`],
    rollback: (name) => [`XA ROLLBACK ${id(name)}`],
  }),
})

/**
 * SQLite: `"name"`, `?`, `ON CONFLICT`, no two-phase commit.
 *
 * @example
 * ```ts
 * import { sqlite } from '@lockstep/patterns/creational/abstract-factory'
 *
 * const put = sqlite.upsert('kv', ['k'], { k: 'a', v: 1 })
 * if (put.values.length !== 2 || sqlite.twoPhase !== undefined)
 *   throw new Error('SQLite has upserts, but no two-phase commit')
 * ```
 */
export const sqlite: Dialect<'sqlite'> = dialect({
  family: 'sqlite',
  quote: '"',
  placeholder: () => '?',
  onConflict: onConflictClause,
})
