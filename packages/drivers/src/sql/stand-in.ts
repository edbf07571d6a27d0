/** Finds the real client behind a stand-in, such as a pool that follows global transactions. */
import { CommonDriver } from './common-driver.ts'
import type { SqlDriver } from './port.ts'
import { type SqlClient, sqlDriver } from './sql-driver.ts'

/** A registered symbol, because two copies of this package must agree on it. */
const realClient = Symbol.for('@lockstep/drivers/realClient')

/** Notes which client an object stands in for, and returns the object. A copy of it is no stand-in. */
export function standingInFor<StandIn extends object>(real: SqlClient, standIn: StandIn): StandIn {
  return Object.defineProperty(standIn, realClient, { value: real })
}

/** Whether a client's statements take part in the global transaction of their caller. */
export function isStandIn(driver: SqlDriver): boolean {
  return ownDriver(driver) !== driver
}

/** The driver whose statements take no part in the global transaction of their caller. */
export function ownDriver(client: SqlClient): SqlDriver {
  const driver = sqlDriver(client)
  const given = CommonDriver.of(driver)?.given ?? client
  const real = Reflect.get(given, realClient) as SqlClient | undefined
  return real === undefined ? driver : ownDriver(real)
}
