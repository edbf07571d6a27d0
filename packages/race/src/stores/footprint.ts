import { keyShape } from '../proxy/redis/key-shape.ts'
import { DynamicSql } from '../proxy/sql/dynamic-sql.ts'
import { type Effect, unknownEffect } from '../proxy/sql/effect.ts'
import { tokensOf } from '../proxy/sql/sql-statement.ts'
import type { Statement } from '../statement.ts'
import { Definitions } from './mysql/definitions.ts'
import { NameSet } from './name-set.ts'

const pendingMax = 10_000
/** Scripts, modules and a few commands can write keys that they do not declare. A shortened shape may hide any of them. */
const writesAnyKey = /(^|\[|; )(EVAL|FCALL|FLUSH|SWAPDB|SORT|GEORADIUS|\w+\.)|…/

/**
 * The tables and keys that the service may have written. It learns of every statement that reaches a proxy, whoever sent
 * it, and follows it through views, triggers, cascades and routines. Its answers are as of the last `refresh`.
 */
export class Footprint {
  readonly #readDefinitions: () => Promise<Definitions>
  readonly #sessions = new WeakMap<object, DynamicSql>()
  readonly #effects = new WeakMap<Statement, readonly Effect[]>()
  /** The distinct effects since the last refresh. */
  readonly #pending = new Map<string, Effect>()
  /** The tables that may differ from the first snapshot. */
  readonly #changed = new NameSet()
  /** What was written or locked since the last reset. If a snapshot follows, that was the setup and no run. */
  readonly #recent = { mysql: new NameSet(), redis: new NameSet() }
  readonly #ofRuns = { mysql: new NameSet(), redis: new NameSet() }
  /** The tables that change in a way that no statement shows. */
  readonly #unexplained = new NameSet()
  readonly #inserted = new NameSet()
  readonly #locked = new NameSet()
  #definitions = new Definitions([], new Map())
  #isSchemaStale = true
  #hasSnapshot = false

  constructor(readDefinitions: () => Promise<Definitions>) {
    this.#readDefinitions = readDefinitions
  }

  get definitions(): Definitions {
    return this.#definitions
  }

  /** Called as a statement arrives, and again when it is done, since a refresh in between has not seen what it defines. */
  record(statement: Statement, connection: object): void {
    const { store, kind, shape, writes } = statement
    if (store === 'rabbitmq') return
    if (store === 'redis') {
      if (kind !== 'write') return
      const isUnknown = writes.length === 0 || writesAnyKey.test(shape)
      return this.#recent.redis.add(isUnknown ? ['*'] : writes.map(familyOf))
    }
    const session = this.#sessions.get(connection) ?? new DynamicSql()
    this.#sessions.set(connection, session)
    const effects = this.#effects.get(statement) ?? session.follow(tokensOf(statement))
    this.#effects.set(statement, effects)
    if (kind === 'session') return
    // A shared lock is no action of an effect.
    if (/ (for|in) share\b/.test(shape) || statement.isolation === 'SERIALIZABLE')
      this.#locked.add(statement.reads)
    for (const effect of this.#pending.size < pendingMax ? effects : [unknownEffect]) {
      const summary = { ...effect, tokens: [] }
      this.#pending.set(JSON.stringify(summary), summary)
    }
  }

  /** Counts tables as written from now on, or with `*` all tables. */
  assumeWritten(tables: readonly string[]): void {
    this.#unexplained.add(tables)
  }

  /** The effect of each SQL statement in a recorded command. */
  effectsOf(statement: Statement): readonly Effect[] {
    return this.#effects.get(statement) ?? [unknownEffect]
  }

  /** If the schema may have changed, the statements count under both the old and the new definitions. */
  async refresh(): Promise<void> {
    const effects = [...this.#pending.values()]
    this.#pending.clear()
    this.#follow(effects)
    if (!this.#isSchemaStale) return
    this.#definitions = await this.#readDefinitions()
    this.#follow(effects)
    this.#isSchemaStale = false
  }

  /** Whether anything may have been written since the last snapshot or reset. It then counts as no run's. */
  async takeWrites(): Promise<boolean> {
    await this.refresh()
    return Object.values(this.#recent).flatMap((names) => [...names.drain()]).length > 0
  }

  /** Makes the next snapshot the first. */
  forgetSnapshots(): void {
    this.#hasSnapshot = false
  }

  /** Called before the data is saved. What was written since the last reset is a part of the initial data. */
  async onSnapshot(): Promise<void> {
    await this.takeWrites()
    if (!this.#hasSnapshot)
      for (const names of [this.#changed, this.#inserted, this.#locked]) names.drain()
    this.#hasSnapshot = true
  }

  /** Called before the data is restored. */
  async onReset(): Promise<void> {
    await this.refresh()
    for (const store of ['mysql', 'redis'] as const)
      this.#ofRuns[store].add(this.#recent[store].drain())
  }

  /** Whether a table may differ from the first snapshot. */
  mayHaveChanged(table: string): boolean {
    return this.#changed.has(table) || this.#unexplained.has(table)
  }

  /** Whether some run may have written or locked a table, or written a key of this one's family. */
  isWritten(store: 'mysql' | 'redis', name: string): boolean {
    if (store === 'mysql' && this.#unexplained.has(name)) return true
    const entry = store === 'redis' ? familyOf(name) : name
    return this.#recent[store].has(entry) || this.#ofRuns[store].has(entry)
  }

  /** Whether some run may have added a row to a table. */
  isInsertedInto(table: string): boolean {
    return this.#inserted.has(table) && this.isWritten('mysql', table)
  }

  /** Whether the service may lock rows or gaps of a table, other than by inserting. */
  isLocked(table: string): boolean {
    return this.#locked.has(table)
  }

  /** The server's events may have run at any time. */
  #follow(sent: readonly Effect[]): void {
    const definitions = this.#definitions
    const roots = [
      ...sent,
      ...definitions.programs.flatMap(({ type, body }) => (type === 'event' ? body : [])),
    ]
    const reached = definitions.reachedBy(roots).flatMap(({ body }) => body)
    for (const { isUnknown, actions, targets, reads } of [...roots, ...reached]) {
      const tables = isUnknown ? ['*'] : definitions.behind(targets)
      this.#recent.mysql.add(tables)
      if (actions.includes('insert')) this.#inserted.add(tables)
      if (actions.some((action) => action !== 'insert')) this.#locked.add(tables)
      if (actions.length > 0) this.#locked.add(definitions.behind(reads))
      if (isUnknown || !actions.includes('lock')) this.#changed.add(tables)
      if (isUnknown || actions.includes('define')) this.#isSchemaStale = true
    }
  }
}

/** Ids are drawn anew in each run, so keys that differ only in them count as one. */
export function familyOf(key: string): string {
  return keyShape(Buffer.from(key))
}
