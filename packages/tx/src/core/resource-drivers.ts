import type { SqlDriver } from '@lockstep/drivers'

/** The driver of each resource on a database server, and of each `SqlFences`. By it, others recognize their own pool. */
export const resourceDrivers: WeakMap<object, SqlDriver> = new WeakMap()
