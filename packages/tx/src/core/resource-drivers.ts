import type { Resource } from './resource.ts'

/** The driver of each resource on a database server, so that the ORM pool can detect a mismatch. */
export const resourceDrivers: WeakMap<Resource, object> = new WeakMap()
