import type { Channel } from './channel.ts'
import type { LockQueues } from './lock-queues.ts'
import type { Member } from './member.ts'
import type { Wakeup } from './wakeup.ts'
import type { WatchScheduler } from './watch-scheduler.ts'

/** The state shared by all calls of one gateway. */
export interface Service {
  readonly member: Member
  readonly watchScheduler: WatchScheduler
  readonly lockQueues: LockQueues
}

/** Handles a request that may wait for any time, and sends its responses itself. */
export type Waiting<Request> = (
  service: Service,
  request: Request,
  channel: Channel,
  wakeup: Wakeup,
) => Promise<void>
