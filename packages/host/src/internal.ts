/** Exports for Lockstep's own packages. They may change in any release. */
export { emptyDisk, reachedWithinMs } from './bootstrap.ts'
export { connectControlUntil } from './control/connect.ts'
export { startInDirectory } from './data-directory.ts'
export { bootstrapOf } from './embedding.ts'
export type { Emulation } from './emulation.ts'
export { followRenewals } from './links/tls.ts'
export { joinHostPort, listenOn } from './listen.ts'
export { hasCode } from './system-error.ts'
export type { Exchange } from './exchange.ts'
export {
  machineTime,
  type Scheduled,
  type Timeline,
  type TimeSource,
  trueMicroseconds,
} from './time.ts'
