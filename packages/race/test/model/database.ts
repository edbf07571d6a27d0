/** InnoDB under REPEATABLE READ: snapshots, row locks, primary keys and deadlocks, but no gap locks. */
import { parse, select } from './sql.ts'

export class ServerError extends Error {}

/** What a statement gives while it waits for a lock. It must be executed again later. */
export const blocked = Symbol('blocked')

export class Database {
  /** By table, its columns. */
  columns = new Map()
  /** The committed rows, each as `{ id, table, values }`. A commit replaces the array, so any old one is a snapshot. */
  rows = []
  /** By session: its `snapshot`, its `writes` by row id, and the transaction that it `waitsFor`. A write is a lock too. */
  transactions = new Map()
  #lastId = 0

  constructor(schema) {
    for (const text of schema) this.execute(this, text)
  }

  /** Gives rows, a number of changed rows, undefined or `blocked`. */
  execute(session, text) {
    const statement = parse(text)
    const { verb, table, columns } = statement
    if (verb === 'create') return void this.columns.set(table, columns)
    if (verb === 'commit' || verb === 'rollback') return this.end(session, verb)
    const isImplicit = verb !== 'begin' && !this.transactions.has(session)
    const own = this.transactions.getOrInsert(session, { writes: new Map() })
    own.waitsFor = undefined
    try {
      return verb === 'begin' ? undefined : this.#run(session, own, statement)
    } finally {
      if (isImplicit) this.end(session, 'commit')
    }
  }

  end(session, verb) {
    const own = this.transactions.get(session)
    this.transactions.delete(session)
    if (verb === 'commit' && own?.writes.size > 0) this.rows = overlaid(this.rows, own.writes)
  }

  rowsOf(table) {
    return viewOf(this.rows)(table)
  }

  #run(session, own, statement) {
    const { verb, table, locks, where, changes } = statement
    if (verb === 'select' && !locks)
      return select(statement, viewOf(overlaid((own.snapshot ??= this.rows), own.writes)))
    const current = overlaid(this.rows, own.writes)
    const view = viewOf(current)
    const added = verb === 'insert' ? this.#rowOf(statement) : undefined
    const matches = (row) =>
      row?.table === table && (added ? row.id === added.id : where(row.values, view))
    const rows = current.filter(matches)
    own.waitsFor = [...this.transactions.values()].find(
      (other) =>
        other !== own &&
        [...other.writes].some(([id, row]) => matches(row) || rows.some((one) => one.id === id)),
    )
    if (own.waitsFor !== undefined) return this.#wait(session, own)
    if (added !== undefined) {
      if (rows.length === 0) own.writes.set(added.id, added)
      else if (!statement.ignores) throw new ServerError('1062 Duplicate entry')
      return 1 - rows.length
    }
    for (const row of rows) {
      const values = { ...row.values }
      for (const [name, value] of changes ?? []) values[name] = value(values, view)
      own.writes.set(row.id, verb === 'delete' ? undefined : { ...row, values })
    }
    return verb === 'select' ? select(statement, view) : rows.length
  }

  #wait(session, own) {
    for (let other = own.waitsFor; other !== undefined; other = other.waitsFor) {
      if (other !== own) continue
      own.waitsFor = undefined
      this.end(session, 'rollback')
      throw new ServerError('1213 Deadlock found when trying to get lock')
    }
    return blocked
  }

  #rowOf({ table, values }) {
    const columns = this.columns.get(table)
    const row = Object.fromEntries(columns.map(({ name }, index) => [name, values[index]({})]))
    const key = columns.find(({ isKey }) => isKey)
    return { id: `${table} ${key ? row[key.name] : ++this.#lastId}`, table, values: row }
  }
}

function overlaid(rows, writes) {
  if (writes.size === 0) return rows
  const byId = new Map([...rows.map((row) => [row.id, row]), ...writes])
  return [...byId.values()].filter((row) => row !== undefined)
}

function viewOf(rows) {
  return (table) => rows.flatMap((row) => (row.table === table ? [row.values] : []))
}
