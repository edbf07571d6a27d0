import { messageOf } from '@lockstep/process/async'
import { RaceError } from '../../race-error.ts'
import type { Footprint } from '../footprint.ts'
import { type Catalog, isNamedBy, type Table } from './catalog.ts'
import { codeOf, isRefusal, quoted, type SqlClient } from './client.ts'
import { purgeDeletedRows } from './deleted-rows.ts'
import {
  type BucketedTable,
  bucketOf,
  changedBuckets,
  type Digest,
  oneBucket,
  readDigests,
  whereIn,
} from './digests.ts'
import { withoutTriggers } from './triggers.ts'

/** A table at one moment. An empty one has no copy. */
export interface SavedTable {
  readonly table: BucketedTable
  readonly digest?: Digest | undefined
  readonly copy?: string
}

/** The saved tables by id. */
export type SavedTables = ReadonlyMap<string, SavedTable>

const attemptsMax = 5

/**
 * Saves rows in temporary tables, which no other connection sees. Each table is copied once, since a write shows only
 * when it is too late for that. From then on, only the tables in the service's footprint are hashed, and only their
 * changed buckets are rewritten. `AUTO_INCREMENT` counts on, because a service may remember the ids that it has seen.
 */
export class TableCopies {
  readonly #client: SqlClient
  readonly #catalog: Catalog
  readonly #footprint: Footprint
  #first: SavedTables | undefined
  /** The next snapshot shares with it what has not changed. */
  #latest: SavedTables = new Map()
  #count = 0

  constructor(client: SqlClient, catalog: Catalog, footprint: Footprint) {
    this.#client = client
    this.#catalog = catalog
    this.#footprint = footprint
  }

  /** The table in the first snapshot. */
  originalOf({ id }: Table): SavedTable | undefined {
    return this.#first?.get(id)
  }

  mayHaveChanged(table: Table): boolean {
    return (
      this.originalOf(table) === undefined ||
      this.#footprint.mayHaveChanged(table.table.toLowerCase())
    )
  }

  /** Makes the next snapshot the first. It still shares the copies of the tables that have not changed. */
  forgetSnapshots(): void {
    this.#first = undefined
    this.#footprint.forgetSnapshots()
  }

  async save(): Promise<SavedTables> {
    const tables = await this.#catalog.tables(true)
    const changes = await this.#changes(
      tables.filter((table) => this.#latest.has(table.id) && this.mayHaveChanged(table)),
      this.#latest,
    )
    const saved = new Map<string, SavedTable>()
    for (const table of tables) {
      const same = changes.some(({ id }) => id === table.id)
        ? undefined
        : this.#latest.get(table.id)
      saved.set(table.id, same ?? (await this.#copy(table)))
    }
    this.#first ??= saved
    this.#latest = saved
    return saved
  }

  /** Hashes the tables outside of the footprint, and adds those that have changed. Resolves with whether there were any. */
  async findMissedWrites(): Promise<boolean> {
    const others = (await this.#catalog.tables()).filter((table) => !this.mayHaveChanged(table))
    const changes = await this.#changes(others, this.#latest)
    this.#footprint.assumeWritten(changes.map(({ table }) => table.toLowerCase()))
    return changes.length > 0
  }

  /** A table that has appeared since is emptied and not dropped, because the service may remember that it has created it. */
  async restore(saved: SavedTables, keep: (name: string) => boolean): Promise<void> {
    const tables = (await this.#catalog.tables()).filter((table) => !isNamedBy(keep, table))
    const present = new Set(tables.map(({ id }) => id))
    for (const { table } of saved.values())
      if (!present.has(table.id) && !isNamedBy(keep, table))
        throw new RaceError(
          'bad-file',
          `The service dropped the table ${table.name}. Name it in "keep".`,
        )
    const changes = await this.#changes(
      tables.filter((table) => this.mayHaveChanged(table)),
      saved,
    )
    const statements = changes.flatMap(({ id, where }) => {
      const { table, copy } = saved.get(id) ?? {}
      const columns = table && storedColumnsOf(table)
      const refill = copy
        ? [`insert into ${id} (${columns}) select ${columns} from ${copy} ${where}`]
        : []
      return [`delete from ${id} ${where}`, ...refill]
    })
    if (changes.length > 0)
      await withoutTriggers(this.#client, changes, () => this.#commit(statements))
    await purgeDeletedRows(this.#client, tables, this.#footprint)
  }

  /** The tables that differ from their saved state, each with a clause that selects all rows that do. */
  async #changes(
    tables: readonly Table[],
    saved: SavedTables,
  ): Promise<readonly (Table & { readonly where: string })[]> {
    const hashed = tables.map((table) => {
      const before = saved.get(table.id)
      // Planning the hash takes longer than hashing a few rows, and a table that was empty needs only its count.
      return before?.copy
        ? { ...table, bucket: before.table.bucket }
        : { ...table, bucket: oneBucket, columns: [] }
    })
    const digests = await readDigests(this.#client, hashed)
    return hashed.flatMap((table, at) => {
      const buckets = changedBuckets(saved.get(table.id)?.digest, digests[at])
      return buckets.length === 0 ? [] : [{ ...table, where: whereIn(table, buckets) }]
    })
  }

  /** The digest is the copy's own, since a poller may have changed the table meanwhile. */
  async #copy(source: Table): Promise<SavedTable> {
    const [count] = await this.#client.column(`select count(*) from ${source.id}`)
    const isClustered =
      this.#footprint.definitions.engines.get(source.table.toLowerCase()) === 'InnoDB'
    const table = { ...source, bucket: isClustered ? bucketOf(source, Number(count)) : oneBucket }
    if (count === '0') return { table }
    const copy = quoted(table.database, `lockstep_copy_${++this.#count}`)
    const columns = table.columns.map(({ name }) => quoted(name)).join()
    await this.#client.run(`create temporary table ${copy} select ${columns} from ${table.id}`)
    const [digest] = await readDigests(this.#client, [{ ...table, id: copy }])
    return { table, digest, copy }
  }

  /** A poller of the service can deadlock with the transaction. */
  async #commit(statements: readonly string[]): Promise<void> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.#client.run('begin', ...statements, 'commit')
      } catch (error) {
        if (!isRefusal(error)) throw error
        await this.#client.run('rollback')
        if (codeOf(error) !== 'ER_LOCK_DEADLOCK' || attempt === attemptsMax)
          throw new RaceError('no-server', `The tables could not be reset: ${messageOf(error)}`)
      }
    }
  }
}

function storedColumnsOf({ columns }: Table): string {
  return columns.flatMap(({ name, isGenerated }) => (isGenerated ? [] : [quoted(name)])).join()
}
