/** The clauses after an answer's colon: what became of the leader, the lab's own account, and why operations failed. */
import type { Fact, Fault, NodeId } from '@lockstep/process'
import { kindOfFault, type Incident, type ServerFault } from '../lab/incident.ts'
import { siteNamedBy } from '../sites.ts'
import { type AnswerKind, answerKindsOf, englishOf } from './answer-kinds.ts'
import { isTakenAway } from './down-applications.ts'
import { clusterOf } from './event-counts.ts'
import type { Failover } from './failover.ts'
import { leaderAt } from './fault-cause.ts'
import type { FaultSpan } from './fault-spans.ts'
import type { Outage } from './outage.ts'
import { keptQuorumIn, type Servers, soleServersOf } from './quorum.ts'
import { isWrite, type Sample } from './samples.ts'
import { timeFact } from './sentences.ts'

/** A lab's `explain`, bound to its run. */
export type Explain = (seen: Omit<Incident, 'marks'>) => readonly Fact[]

/** What the explanation is read from. `to` is the end of the measured period, in microseconds. */
export interface Circumstances {
  readonly servers: Servers
  readonly blocked: Outage | undefined
  readonly failover: Failover | undefined
  readonly lostQuorum: boolean
  readonly failures: readonly AnswerKind[]
  readonly samples: readonly Sample[]
  readonly to: number
}

/** A reason that has this share of the failures is named alone. Otherwise the two most frequent ones are counted. */
const soleShare = 0.95
/** Among more faults, a clause may blame the wrong one. */
const faultsMax = 5

export function clausesOf(explain: Explain, circumstances: Circumstances): readonly Fact[] {
  const { blocked, failover, lostQuorum, failures } = circumstances
  if (circumstances.servers.faults.length > faultsMax) return []
  const faults = serverFaultsOf(circumstances)
  const kindOf = (reason: string): AnswerKind | undefined =>
    failures.find(({ words, fact }) => words === reason || fact?.say === reason)
  const hasFailed = (reason: string): boolean => kindOf(reason) !== undefined
  const failedAfterMs = (reason: string): number => kindOf(reason)?.p50Ms ?? 0
  const longestMs = (operation: string, fromMs: number): number =>
    circumstances.samples
      .filter(({ name, start }) => name === operation && start >= 1000 * fromMs)
      .reduce((longest, { start, end }) => Math.max(longest, (end - start) / 1000), 0)
  const leaderless = failover?.leaderless
  return [
    (lostQuorum ? undefined : keptQuorumIn(circumstances.servers, leaderless)) ?? [],
    leaderClause(faults, circumstances) ?? [],
    explain({ faults, blocked, leaderless, lostQuorum, hasFailed, failedAfterMs, longestMs }),
  ].flat()
}

function serverFaultsOf({ servers, to }: Circumstances): readonly ServerFault[] {
  const { ids, sites, faults, events } = servers
  return faults.flatMap(({ fault, fromMs, toMs }) => {
    if (fault === undefined || !('node' in fault) || 1000 * fromMs >= to) return []
    const site = siteNamedBy(fault.node)
    const nodes = site === undefined ? [fault.node] : ids.filter((id) => sites.of(id) === site)
    return nodes.map((node) => ({
      node,
      kind: kindOfFault(fault),
      fromMs,
      toMs: toMs !== null && 1000 * toMs < to ? toMs : null,
      wasLeader: leaderAt(events, node, fromMs) === node,
    }))
  })
}

/** `undefined` for a master that others promote, which is its lab's to tell. */
function leaderClause(
  faults: readonly ServerFault[],
  { servers, blocked, failover, lostQuorum }: Circumstances,
): Fact | undefined {
  const sole = soleServersOf(servers)
  if (faults.some(({ node }) => sole.includes(node)))
    return blocked && { say: 'figures.sole-server' }
  if (lostQuorum) return blocked?.hasEnded === true ? { say: 'figures.recovered' } : undefined
  if (failover !== undefined) {
    const { leaderless, before, after } = failover
    if (after === null || clusterOf(before.node) === '' || blocked === undefined) return undefined
    const isDeposed = faults.some(
      ({ toMs, wasLeader }) => !wasLeader && toMs !== null && toMs <= leaderless.fromMs,
    )
    const isReturn = isDeposed && !faults.some(({ wasLeader }) => wasLeader)
    const say = isReturn ? 'deposed' : after.node === before.node ? 're-elected' : 'elected'
    return { say: `figures.${say}`, time: timeFact(leaderless) }
  }
  const elections = servers.events.filter(({ isElected }) => isElected)
  const first = servers.faults.find(({ fault, fromMs }) =>
    nodesOf(fault).some(
      (node) => clusterOf(node) !== '' && leaderAt(elections, node, fromMs) !== undefined,
    ),
  )
  const hasChanged = elections.some(({ at }) => at > 1000 * (first?.fromMs ?? 0))
  return first === undefined || hasChanged ? undefined : { say: 'figures.same-leader' }
}

function nodesOf(fault: Fault | undefined): readonly NodeId[] {
  if (fault?.do === 'partition') return fault.groups.flat()
  if (fault?.do === 'cut') return [fault.from, fault.to]
  return fault !== undefined && 'node' in fault ? [fault.node] : []
}

/** The kinds of the operations that did not succeed, the most frequent first. */
export function failuresAmong(
  samples: readonly Sample[],
  reasons: ReadonlyMap<string, Fact> | undefined,
): readonly AnswerKind[] {
  const failed = samples.filter(({ outcome }) => outcome !== 'answered')
  // One reason has one kind here, whether or not the outcome is known.
  return answerKindsOf(
    failed.map((one) => ({ ...one, outcome: 'failed' })),
    reasons,
  )
}

/** A count of failures with their main reasons, and with the writes whose outcome is unknown. */
export function withReason(
  counted: Fact,
  failures: readonly AnswerKind[],
  samples: readonly Sample[],
  faults: readonly FaultSpan[],
): Fact {
  const all = failures.reduce((sum, { count }) => sum + count, 0)
  const main = failures.some(({ count }) => count >= soleShare * all)
    ? failures.slice(0, 1).map(reasonFact)
    : failures
        .slice(0, 2)
        .map((one) => ({ say: 'figures.reason', count: one.count, why: reasonFact(one) }))
  const count = samples.filter(
    (one) => one.outcome === 'unanswered' && isWrite(one) && mayHaveArrived(one, faults),
  ).length
  const details = count === 0 ? main : [...main, { say: 'figures.in-doubt', count }]
  return details.length === 0 ? counted : { say: 'figures.detailed', what: counted, details }
}

/** A call cannot have had an effect if its application had crashed before it was sent, and was not back before its end. */
function mayHaveArrived({ application, sent, end }: Sample, faults: readonly FaultSpan[]): boolean {
  if (sent === undefined || application === undefined) return sent !== undefined
  return !faults.some(
    (span) =>
      span.fault?.do === 'crash' &&
      isTakenAway(application, span) &&
      sent > 1000 * span.fromMs &&
      end < 1000 * (span.toMs ?? Number.POSITIVE_INFINITY),
  )
}

/** A reason that is named by its code has a sentence with advice, which is too long here. */
export function reasonFact(kind: AnswerKind): Fact {
  const { fact, words } = kind
  const isCode = fact === undefined || fact.say.endsWith(`.${words.replaceAll(' ', '-')}`)
  return { ...(isCode ? { say: `answer.${words}` } : fact), text: englishOf(kind) }
}
