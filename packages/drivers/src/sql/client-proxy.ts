/** Finds the real client behind a proxy, such as a pool that joins global transactions. */
import { CommonDriver } from './common-driver.ts'
import type { SqlDriver } from './port.ts'
import { type SqlClient, sqlDriver } from './sql-driver.ts'

/** A registered symbol, because two copies of this package must agree on it. */
const realClient = Symbol.for('@lockstep/drivers/realClient')

/** Marks an object as a proxy of a client, and returns it. Copies do not inherit the mark. */
export function markAsProxyOf<Wrapper extends object>(real: SqlClient, proxy: Wrapper): Wrapper {
  return Object.defineProperty(proxy, realClient, { value: real })
}

/** Whether a client's statements take part in the global transaction of their caller. */
export function isClientProxy(driver: SqlDriver): boolean {
  return unwrappedDriver(driver) !== driver
}

/** The driver of the underlying client, whose statements bypass the caller's global transaction. */
export function unwrappedDriver(client: SqlClient): SqlDriver {
  const driver = sqlDriver(client)
  const applicationClient = CommonDriver.of(driver)?.applicationClient ?? client
  const real = Reflect.get(applicationClient, realClient) as SqlClient | undefined
  return real === undefined ? driver : unwrappedDriver(real)
}
