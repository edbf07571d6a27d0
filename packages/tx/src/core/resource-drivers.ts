import type { Resource } from './resource.ts'

/** The driver of each resource on a database server, so that the pool of an ORM can notice that it has another. */
export const resourceDrivers: WeakMap<Resource, object> = new WeakMap()
