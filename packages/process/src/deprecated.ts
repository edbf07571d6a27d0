/** Names of earlier releases. Their tags say what to use instead. */
import type { TimedFault } from './fault.ts'
import type { RecoveredState } from './process.ts'

/** @deprecated Use `RecoveredState`. */
export type Saved<Entry, Snapshot> = RecoveredState<Entry, Snapshot>

/** @deprecated Use `TimedFault`. */
export type Timed = TimedFault
