import type { Store } from '../statement.ts'
import type { Footprint } from './footprint.ts'

/** A row by column, with each value as text. */
export type Row = Readonly<Record<string, string | null>>

/** The data at one moment. */
export interface Contents {
  /** By table, named as in `Statement.writes` unless two databases share the name. Untouched tables are left out, so read the rows with `rowsOf`. */
  readonly tables: ReadonlyMap<string, readonly Row[]>
  /** The rows of the tables that are left out. It gains a table as soon as any other contents have that one. */
  readonly untouched?: ReadonlyMap<string, readonly Row[]>
  /** By table: the columns of its primary key, else those of a unique key, else none. */
  readonly primaryKeys: ReadonlyMap<string, readonly string[]>
  /** Each key's value as canonical text: sets and hashes are sorted, and streams have no ids. A queue of RabbitMQ counts as a key. */
  readonly keys: ReadonlyMap<string, string>
}

/** The rows that a table had at that moment. A table that did not exist has none. */
export function rowsOf(contents: Contents, table: string): readonly Row[] {
  return contents.tables.get(table) ?? contents.untouched?.get(table) ?? []
}

/** The tables whose rows may differ between two contents. */
export function touchedTables(a: Contents, b: Contents): readonly string[] {
  return [...new Set([...a.tables.keys(), ...b.tables.keys()])]
}

/** Saved tables and keys. */
export interface Snapshot {
  /** Puts back all that `keep` does not name, with the TTLs of then. Leftover transactions and XA branches are ended. */
  restore(keep: (name: string) => boolean): Promise<void>
}

/** The search's own access to MySQL and Redis. It touches only data that it created. */
export interface Stores {
  /** Such as `MySQL 8.4.2`. */
  readonly versions: Readonly<Partial<Record<Store, string>>>
  /** What the service may have written. Only those tables are reset and read. */
  readonly footprint: Footprint
  /** Whether a table outside of the footprint has changed. It is inside from now on, but the runs so far do not count. */
  findMissedWrites(): Promise<boolean>
  /** Runs the setup, which gets the same `AUTO_INCREMENT` and sequence values as at the first call. */
  withSameIds(keep: (name: string) => boolean, setUp: () => Promise<void>): Promise<void>
  /** Whether the setup draws such values. A process that remembers them must end before they are drawn again. */
  hasSetupIds(): boolean
  snapshot(): Promise<Snapshot>
  /** Committed data, without the tables and keys that `skip` names. */
  contents(skip: (name: string) => boolean): Promise<Contents>
  /** Undefined for NULL or no row. With several rows, each must hold. Anything but one column of 0 or 1 is a `bad-file`. */
  holds(invariant: string, after: readonly string[]): Promise<boolean | undefined>
  /** The number that a query gives, or undefined if the server refuses the query. */
  count(query: string): Promise<number | undefined>
  /** MySQL's open connections by id, and whether each waits for a lock now. */
  threads(): Promise<ReadonlyMap<number, boolean>>
  /** How many Redis clients wait in a blocking command. */
  blockedClients(): Promise<number>
  /** The keys whose TTL is at most `ttlMsMax`. */
  expiring(ttlMsMax: number): Promise<readonly string[]>
  /** Makes keys expire now, and wakes Redisson's waiters, which would sleep for the rest of the TTL. */
  expire(keys: readonly string[]): Promise<void>
  /** Removes the TTLs of keys. */
  persist(keys: readonly string[]): Promise<void>
}
