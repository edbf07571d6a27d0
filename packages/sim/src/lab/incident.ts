import type { Fault, Milliseconds, NodeId, TraceEvent } from '@lockstep/process'

/** What a fault did to one server. A fault of a site has one for each of its servers. */
export interface ServerFault {
  readonly node: NodeId
  /** A `crash` closes the process's connections, and a `power-off` is silent. */
  readonly kind: Fault['do'] | 'power-off'
  readonly fromMs: Milliseconds
  /** `null` if it outlasted the measured period. */
  readonly toMs: Milliseconds | null
  readonly wasLeader: boolean
}

/** A time from `fromMs` on. If it has not ended, `ms` is a lower bound. */
interface Stretch {
  readonly fromMs: Milliseconds
  readonly ms: Milliseconds
  readonly hasEnded: boolean
}

/** What the figures have found in a run without a violation, for its lab to explain. */
export interface Incident {
  /** The faults of single servers. Those of links and partitions are not among them. */
  readonly faults: readonly ServerFault[]
  /** The outage that the answer names. */
  readonly blocked: Stretch | undefined
  /** The worst time without a leader. */
  readonly leaderless: Stretch | undefined
  /** Whether faults had taken half of a cluster during the outage. */
  readonly lostQuorum: boolean
  /** Whether an operation did not succeed for this reason: the `words` of an `AnswerKind`, or the code of its fact. */
  readonly hasFailed: (reason: string) => boolean
  /** The median duration of those operations; 0 without one. */
  readonly failedAfterMs: (reason: string) => Milliseconds
  /** The longest duration of the operations of a name that began from a moment on; 0 without one. */
  readonly longestMs?: (operation: string, fromMs: Milliseconds) => Milliseconds
  /** The marks of a name, until the final reads. */
  readonly marks: (name: string) => readonly TraceEvent[]
}

/** A crash that is silent is a `power-off`. */
export function kindOfFault(fault: Fault): ServerFault['kind'] {
  return fault.do === 'crash' && fault.silent === true ? 'power-off' : fault.do
}

/** Whether the server's peers hear nothing of the fault, and must wait for a timeout. */
export function isSilent({ kind }: Pick<ServerFault, 'kind'>): boolean {
  return kind === 'pause' || kind === 'isolate' || kind === 'power-off'
}

/** Whether the server's process has ended, and lost its memory. */
export function isExit({ kind }: Pick<ServerFault, 'kind'>): boolean {
  return kind === 'crash' || kind === 'stop' || kind === 'power-off'
}

/** Whether an outage ended within `slackMs` after a moment. */
export function endsAfter(
  blocked: Stretch | undefined,
  atMs: Milliseconds,
  slackMs: Milliseconds,
): boolean {
  const lateMs = blocked?.hasEnded === true ? blocked.fromMs + blocked.ms - atMs : -1
  return lateMs >= 0 && lateMs <= slackMs
}
