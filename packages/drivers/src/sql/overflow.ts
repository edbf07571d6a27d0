/** Tells a driver that the caller of the running work may hold its only connection. `withOverflow` sets this. */
import { asyncLocalStorage, type AsyncVariable } from '@lockstep/process/internal'
import type { SqlConnection, SqlDriver } from './port.ts'

/** How nested work gets a connection of one database. */
export interface Overflow {
  readonly driver: SqlDriver
  /** How many connections the work's callers may hold. */
  readonly depth: number
  /** Whether a driver takes its connections from that database's pool at this moment. */
  covers(driver: SqlDriver): boolean
  /** Races a request to the pool against an extra connection. */
  race(primary: Promise<SqlConnection>): Promise<SqlConnection>
}

/** Created only on demand, because in Node 20 it slows down every promise of the process. */
let overflows: AsyncVariable<readonly Overflow[]> | undefined

export function overflowOf(driver: SqlDriver): Overflow | undefined {
  return overflows?.getStore()?.find((one) => one.covers(driver))
}

/** Runs work under an overflow, which replaces an outer one of the same database. */
export function runInOverflow<Result>(overflow: Overflow, work: () => Result): Result {
  const Storage = asyncLocalStorage()
  if (Storage === undefined) return work()
  overflows ??= new Storage()
  const others = overflows.getStore()?.filter(({ driver }) => driver !== overflow.driver) ?? []
  return overflows.run([...others, overflow], work)
}
