import type { Milliseconds, NodeId } from '@lockstep/process'
import type { Label, PictureKind, ServerKind } from './pictures.ts'

/** One box of a composed system's architecture: an ensemble, or the replicas of a service. */
export interface GroupOutline {
  /** Unique in its run. It is the prefix of the group's roles, as in `@zookeeper-leader`. */
  readonly name: string
  readonly title: Label
  /** What the system uses it for: 'the lock, worker ids'. */
  readonly note?: Label
  /** Gives its icon. By default a group that calls others is an application, and any other a database or an ensemble. */
  readonly kind?: ServerKind
  readonly members: readonly NodeId[]
  /** The groups to which it sends requests. Clients call the groups that nobody calls. */
  readonly calls?: readonly string[]
  /** What its epochs are called, if not as in the lab's legend: 'term'. */
  readonly epoch?: string
  /** What the opened group shows. The ring by default. */
  readonly pictures?: readonly PictureKind[]
  /** The id of the experiment that explains it, in any area. */
  readonly lesson?: string
}

/** One part of the handling of a request, like a span of distributed tracing. */
export interface RequestSpan {
  /** The client operation that it belongs to, as `Views.requestOf` names it. */
  readonly request: string
  readonly name: Label
  /** The group that did the work. */
  readonly group: string
  /** The span ends with the event that reports it. */
  readonly tookMs: Milliseconds
  readonly isFailed?: boolean
  /**
   * Whether the part has not ended yet. It then began with the first such report, and lasts until one of the same
   * name ends it. After a crash none does.
   */
  readonly isOpen?: boolean
  /** The id of the experiment that explains it, in any area. */
  readonly lesson?: string
}
