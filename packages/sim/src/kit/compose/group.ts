import type { NodeId } from '@lockstep/process'
import type { GroupOutline } from '../../lab/group.ts'
import type { Invariants } from '../../lab/lab.ts'
import type { ServerDefinition } from '../define-lab.ts'

/** Servers that form one part of a composed lab. */
export interface Group extends Omit<GroupOutline, 'members' | 'epoch'> {
  readonly servers: readonly ServerDefinition[]
  /**
   * The name of the lab whose views and words describe these servers, and the messages to and from them. Their
   * views must be objects. The composed lab's own by default.
   */
  readonly lab?: string
  /** Checks the group's own servers, and sees no others. */
  invariants?(): Invariants
  /** Finds its leader or master among the views of its running servers. Faults name it `@NAME-leader`. */
  leader?(views: ReadonlyMap<NodeId, unknown>): NodeId | undefined
  /** How many of its disks generated faults may destroy in one run. None by default. */
  readonly spareDisks?: number
}
