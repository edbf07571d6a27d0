/** Names the faults behind what happened in a span of time. */
import type { Fact, Fault, Milliseconds, NodeId } from '@lockstep/process'
import { kindOfFault } from '../lab/incident.ts'
import { siteNamedBy } from '../sites.ts'
import { clusterOf, type LeaderEvent } from './event-counts.ts'
import type { FaultSpan } from './fault-spans.ts'
import { timeFact } from './sentences.ts'

/** More faults are counted, and not named. */
const namedMax = 4

type LinkFault = Extract<Fault, { readonly to: NodeId }>

/**
 * The faults that were in force at some time of a span, or else the last one before it. One that ended shortly before
 * counts too: a holder that was down for a moment blocks its lock for the whole TTL.
 */
export function causeOf(
  faults: readonly FaultSpan[],
  fromMs: Milliseconds,
  toMs: Milliseconds,
  events: readonly LeaderEvent[],
): Fact {
  const begun = faults.filter((one) => one.fromMs <= toMs)
  const inForce = begun.filter((one) => (one.toMs ?? toMs) >= fromMs - (toMs - fromMs))
  const spans = inForce.length > 0 ? inForce : [begun.at(-1) ?? faults[0]]
  const slow = slowLinksCause(inForce, events)
  const facts = spans.map((span) =>
    slow !== undefined && isSlowLink(span?.fault) ? slow : faultCause(span, fromMs, toMs, events),
  )
  const causes = [...new Map(facts.map((fact) => [JSON.stringify(fact), fact])).values()]
  if (causes.length > namedMax) return { say: 'figures.cause-several', count: spans.length }
  const [only] = causes
  return only !== undefined && causes.length === 1 ? only : { say: 'figures.cause-list', causes }
}

function isSlowLink(fault: Fault | undefined): fault is Extract<Fault, { readonly do: 'slow' }> {
  return fault?.do === 'slow' && fault.by > 0
}

/** Several slow links as one cause, if they have an end in common. */
function slowLinksCause(
  spans: readonly FaultSpan[],
  events: readonly LeaderEvent[],
): Fact | undefined {
  const slow = spans.filter(({ fault }) => isSlowLink(fault))
  const links = slow.map(({ fault }) => fault).filter(isSlowLink)
  const [first, second] = links
  if (first === undefined || second === undefined) return undefined
  const [node, peer] = [first.from, first.to].filter((end) =>
    links.every(({ from, to }) => end === from || end === to),
  )
  if (node === undefined) return undefined
  const name = (id: NodeId): Fact | NodeId => memberOf(id, slow[0]?.fromMs ?? 0, events)
  return peer === undefined
    ? { say: 'figures.cause-slow-links', node: name(node) }
    : { say: 'figures.cause-slow-both', from: name(node), to: name(peer) }
}

/** One fault as the cause of what happened in a span. */
function faultCause(
  span: FaultSpan | undefined,
  fromMs: Milliseconds,
  toMs: Milliseconds,
  events: readonly LeaderEvent[],
): Fact {
  const { fault, fromMs: atMs = 0, toMs: endMs } = span ?? {}
  const time = timeFact({ ms: atMs })
  if (fault === undefined) return { say: 'figures.cause-other', time }
  if (fault.do === 'heal' || isRepair(fault)) return { say: 'figures.cause-repair', time }
  if (fault.do === 'partition') return { say: 'figures.cause-partition' }
  if (!('node' in fault)) return linkCause(fault)
  if (fault.do === 'restart' || fault.do === 'resume')
    return { say: 'figures.cause-return', node: targetOf(fault.node) }
  if (fault.do === 'clock') {
    const kind = !fault.jump ? 'rate' : fault.jump > 0 ? 'ahead' : 'back'
    const jump = timeFact({ ms: Math.abs(fault.jump ?? 0) })
    return { say: `figures.cause-clock-${kind}`, node: memberOf(fault.node, atMs, events), jump }
  }
  const kind = kindOfFault(fault)
  // A member that returns with a later term deposes the leader, although its absence did no harm.
  const isReturn =
    typeof endMs === 'number' &&
    endMs <= toMs &&
    fromMs > (atMs + endMs) / 2 &&
    fromMs - endMs < endMs - atMs
  if (isReturn && kind !== 'stall' && kind !== 'throttle')
    return { say: 'figures.cause-return', node: targetOf(fault.node) }
  const isSiteKill = kind === 'crash' && siteNamedBy(fault.node) !== undefined
  const say = `figures.cause-${isSiteKill ? 'site-crash' : kind}`
  return { say, node: memberOf(fault.node, atMs, events) }
}

function isRepair(fault: Fault): boolean {
  if (fault.do === 'mend' || fault.do === 'release') return true
  return ('by' in fault && fault.by === 0) || ('share' in fault && fault.share === 0)
}

function linkCause(fault: LinkFault): Fact {
  const ends = { from: targetOf(fault.from), to: targetOf(fault.to) }
  const isBoth = 'both' in fault && fault.both
  return { say: `figures.cause-${fault.do}${isBoth ? '-both' : ''}`, ...ends }
}

/** The last winner of an election in the cluster of `member`. */
export function leaderAt(
  events: readonly LeaderEvent[],
  member: NodeId,
  atMs: Milliseconds,
): NodeId | undefined {
  return events.findLast(
    ({ isElected, at, node }) =>
      isElected && at <= 1000 * atMs && clusterOf(node) === clusterOf(member),
  )?.node
}

/** 'The leader', if it is that. A server without a number, such as a Redis master, has a name that says more. */
function memberOf(name: string, atMs: Milliseconds, events: readonly LeaderEvent[]): Fact | NodeId {
  const isLeader = clusterOf(name) !== '' && leaderAt(events, name, atMs) === name
  return isLeader ? { say: 'figures.leader' } : targetOf(name)
}

function targetOf(name: string): Fact | NodeId {
  const site = siteNamedBy(name)
  return site === undefined ? name : { say: 'figures.site', site }
}
