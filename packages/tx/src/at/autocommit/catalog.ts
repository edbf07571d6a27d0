/**
 * What AT has read of the schema. A table is read when a statement first changes it. That copy is never trusted:
 * the statement compares the table's fingerprint before it commits, while its locks keep migrations out.
 */
import type { Clock, Milliseconds } from '@lockstep/process'
import type { Statement } from '../../local/port.ts'
import type { Engine, Outline, Table } from './engine.ts'
import { readFingerprints } from './fingerprints.ts'
import { hasLayouts, layoutsOf } from './layouts.ts'
import type { Names } from './names.ts'
import { isGuarded, isRecorded } from './triggers.ts'

/** The server visits every table to list the views, so the outline is reused for this time. */
const outlineMs: Milliseconds = 1_000
/** An unchanged version keeps everything, but it misses the foreign keys of other databases. */
const renewableMs: Milliseconds = 60_000

const namesMax = 10_000

/** A table, and the state of its triggers. */
export interface KnownTable extends Table {
  readonly fingerprint: string
  /** The columns that are newer than its triggers. `undefined` if these do not record the others either. */
  readonly unrecorded: readonly string[] | undefined
  /** Whether the other modes respect its global locks. */
  readonly isGuarded: boolean
}

type Read = <Value>(work: (run: Statement) => Promise<Value>) => Promise<Value>

interface Readers {
  /** Runs work in a local transaction, with fixed settings. */
  readonly read: Read
  /** Runs queries with neither. */
  readonly readBare: Read
}

/** The cached schema of one resource. Concurrent callers share each read. */
export class Catalog {
  readonly #engine: Engine
  readonly #read: Read
  readonly #readBare: Read
  readonly #clock: Clock
  readonly #tables = new Map<string, Promise<KnownTable | undefined>>()
  readonly #baseTables = new Map<string, boolean>()
  #outline: Promise<Outline> | undefined
  #until: Milliseconds = 0
  #renewableUntil: Milliseconds = 0

  constructor(engine: Engine, { read, readBare }: Readers, clock: Clock) {
    this.#readBare = readBare
    this.#engine = engine
    this.#read = read
    this.#clock = clock
  }

  outline(): Promise<Outline> {
    if (this.#outline !== undefined && this.#clock.elapsed() < this.#until) return this.#outline
    this.#until = this.#clock.elapsed() + outlineMs
    this.#outline = this.#renew(this.#outline)
    this.#outline.catch(() => this.clear())
    return this.#outline
  }

  /** Those of the named tables that exist. One that AT would refuse is read again each time. */
  async tables(names: readonly string[], { key }: Names): Promise<readonly KnownTable[]> {
    const found: KnownTable[] = []
    for (const name of new Set(names.map(key))) {
      const reading = this.#tables.get(name) ?? this.#read((run) => this.#readTable(run, name))
      this.#tables.set(name, reading)
      let table: KnownTable | undefined
      try {
        table = await reading
      } finally {
        if (table?.unrecorded === undefined) this.#tables.delete(name)
      }
      if (table !== undefined) found.push(table)
    }
    return found
  }

  /** Whether a name is known as a table's, whether or not that is enabled. */
  async isBaseTable(name: string): Promise<boolean> {
    const { isBaseTable } = this.#engine
    if (isBaseTable === undefined) return false
    const known =
      this.#baseTables.get(name) ?? (await this.#readBare((run) => isBaseTable(run, name)))
    if (this.#baseTables.size < namesMax) this.#baseTables.set(name, known)
    return known
  }

  clear(): void {
    this.#outline = undefined
    this.clearTables()
  }

  clearTables(): void {
    this.#tables.clear()
    this.#baseTables.clear()
  }

  async #renew(earlier: Promise<Outline> | undefined): Promise<Outline> {
    const engine = this.#engine
    const isExpired = this.#clock.elapsed() >= this.#renewableUntil
    const last = isExpired ? undefined : await earlier
    if (last?.version !== undefined) {
      const [keysVersion, version] = await this.#readBare(
        async (run) => [await engine.keysVersion(run), await engine.outlineVersion?.(run)] as const,
      )
      if (version === last.version) return { ...last, keysVersion }
    }
    const outline = await this.#read((run) => engine.outline(run))
    if (isExpired) this.#renewableUntil = this.#clock.elapsed() + renewableMs
    // Nothing that is older than this version may stay, or its renewals would keep it.
    engine.clearCache?.(isExpired ? 'all' : 'own database')
    this.clearTables()
    return outline
  }

  async #readTable(run: Statement, name: string): Promise<KnownTable | undefined> {
    const engine = this.#engine
    // In this order, a migration in between outdates the fingerprint.
    const [fingerprint] = await readFingerprints(engine, run, [name])
    const [table] = await engine.tables(run, [name])
    if (table === undefined) return undefined
    return {
      ...table,
      fingerprint: String(fingerprint),
      unrecorded: await unrecordedColumns(engine, run, table),
      isGuarded: isGuarded(engine, table),
    }
  }
}

async function unrecordedColumns(
  engine: Engine,
  run: Statement,
  table: Table,
): Promise<readonly string[] | undefined> {
  if (isRecorded(engine, table)) return []
  const layouts = (await hasLayouts(engine, run)) ? await layoutsOf(run, table.name) : []
  const recorded = layouts
    .map((layout) =>
      table.columns.filter(({ name }) => layout.columns.some((one) => one.name === name)),
    )
    .find((columns) => isRecorded(engine, { ...table, columns }))
  return recorded && table.columns.filter((one) => !recorded.includes(one)).map(({ name }) => name)
}
