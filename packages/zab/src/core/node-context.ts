import type { Context } from '@lockstep/process'
import type { Mark } from './marks.ts'
import type { ZabMessage } from './messages.ts'
import type { DiskRecord, SavedSnapshot } from './storage.ts'

/** A server's access to its runtime: network, disk, timers and clocks. */
export type NodeContext = Omit<Context<ZabMessage, DiskRecord, SavedSnapshot>, 'mark'> & {
  /** Records a named event in the trace. */
  mark(name: Mark, data?: unknown): void
}
