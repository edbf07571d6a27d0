/** Exports for Lockstep's own packages. They may change in any release. */
export { enableUnlistedOnDemand } from './at/autocommit/unlisted-tables.ts'
export { type Copying, copyOf, type StoredCopy, valueOf } from './core/stored-copy.ts'
export { asciiJson } from './core/stored-value.ts'
export { watchInput } from './core/watched-input.ts'
export { isRowLocked, whenUnlocked } from './local/lock-wait.ts'
export { createTable } from './local/port.ts'
export { markAsTry } from './outbox/undecided-send.ts'
export { enclosingBarrier, shareWithBarriers } from './saga/barrier-scope.ts'
