/** Names of earlier releases. `docs/upgrading.md` says what to write instead. */
import type { InterruptibleClock } from '@lockstep/process'
import {
  type SegmentShape,
  SqlSegmentStore,
  type SqlSegmentStoreOptions,
} from './segment/sql-segment-store.ts'
import {
  DatabaseSequence,
  type DatabaseSequenceOptions,
  type SequenceShape,
} from './sequence/database-sequence.ts'
import type { ClockPosition } from './snowflake/rules.ts'
import type { RaftAnswer } from './worker/raft-worker-leases.ts'

export {
  /** @deprecated Import it from `@lockstep/idgen/lab`. */
  type SegmentFlaw,
  /** @deprecated Import it from `@lockstep/idgen/lab`. */
  segmentFlaws,
} from './segment/flaws.ts'
export {
  /** @deprecated Import it from `@lockstep/idgen/lab`. */
  type LoadHistory,
  /** @deprecated Import it from `@lockstep/idgen/lab`. */
  type SegmentRules,
} from './segment/rules.ts'
export {
  /** @deprecated Import it from `@lockstep/idgen/lab`. */
  type SnowflakeFlaw,
  /** @deprecated Import it from `@lockstep/idgen/lab`. */
  snowflakeFlaws,
} from './snowflake/flaws.ts'
export {
  /** @deprecated Import it from `@lockstep/idgen/lab`. */
  type SnowflakeRules,
} from './snowflake/rules.ts'
export {
  /** @deprecated Generators use the sound rules by themselves. */
  type CounterRules,
  /** @deprecated Generators use the sound rules by themselves. */
  soundCounter,
} from './time-counter.ts'
export {
  /** @deprecated Import it from `@lockstep/idgen/lab`. */
  type LeaseFlaw,
  /** @deprecated Import it from `@lockstep/idgen/lab`. */
  type LeaseRules,
  /** @deprecated Import it from `@lockstep/idgen/lab`. */
  leaseFlaws,
} from './worker/rules.ts'

/** @deprecated Use `InterruptibleClock`. */
export type Clock = InterruptibleClock

/** @deprecated Use `RaftAnswer`. */
export type RaftTold<Value> = RaftAnswer<Value>

/** @deprecated Use `ClockPosition` of `@lockstep/idgen/lab`. */
export type Standing = ClockPosition

/** @deprecated Use `new SqlSegmentStore(options).create(tag, shape)`. */
export async function createSegments(
  options: SqlSegmentStoreOptions,
  tag: string,
  shape: SegmentShape,
): Promise<void> {
  await new SqlSegmentStore(options).create(tag, shape)
}

/** @deprecated Use `new DatabaseSequence(options).create(shape)`. */
export async function createSequence(
  options: DatabaseSequenceOptions,
  shape?: SequenceShape,
): Promise<void> {
  await new DatabaseSequence(options).create(shape)
}
