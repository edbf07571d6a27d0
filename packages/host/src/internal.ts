/** What only Lockstep's own packages use. These names may change in any release. */
export { emptyDisk, reachedWithinMs } from './bootstrap.ts'
export { bootstrapOf } from './embedding.ts'
export { followRenewals } from './links/tls.ts'
