/** The answer of a run in one sentence. */
import type { Fact, Milliseconds, WordedFact } from '@lockstep/process'
import type { AnswerKind } from './answer-kinds.ts'
import type { Period, SiteFigures } from './breakdown.ts'
import { asksDownApplication } from './down-applications.ts'
import { clausesOf, type Explain, failuresAmong, reasonFact, withReason } from './explanation.ts'
import { clusterOf } from './event-counts.ts'
import { type Failover, worstFailover } from './failover.ts'
import { causeOf } from './fault-cause.ts'
import type { FaultSpan } from './fault-spans.ts'
import { latencyChange, steadyState } from './latency-headline.ts'
import { longestOutage, type Outage } from './outage.ts'
import { lostQuorumIn, type Servers, soleServersOf } from './quorum.ts'
import type { Sample } from './samples.ts'
import { timeFact } from './sentences.ts'
import { longWorkIn, recurs, type Stop, stopFact, stopOf } from './stops.ts'

/** What was blocked, and for how long. */
export interface Blockage extends Outage {
  /** Both in a sentence of `figureSentences`. */
  readonly fact: Fact
}

/** The operations that did not succeed. */
export interface Unsuccessful {
  readonly count: number
  /** Out of those from the first fault to the last of them. */
  readonly all: number
  /** The operations that are left out of both, because they went to an application that was down. */
  readonly ofDownApplications: number
}

/** A broken rule, in the words of its verdict. */
export interface Violation {
  readonly text: string
  /** When it was seen, in microseconds. */
  readonly at: number
  readonly cause: WordedFact | undefined
  readonly hasFlaws: boolean
}

/** What a run's answer is read from. */
export interface Findings {
  readonly figures: SiteFigures
  readonly failovers: readonly Failover[]
  readonly answers: readonly AnswerKind[]
  readonly unwatched: FaultSpan | undefined
  readonly samples: readonly Sample[]
  readonly period: Period
  readonly servers: Servers
  readonly violation: Violation | undefined
  readonly reasons: ReadonlyMap<string, Fact> | undefined
  readonly explain: Explain | undefined
}

export interface Answer {
  readonly headline: Fact
  readonly cause?: Fact
  readonly blocked?: Blockage
  readonly unsuccessful: Unsuccessful
}

/** A violation comes before all else. */
export function answerOf(findings: Findings): Answer {
  const { samples, violation } = findings
  const period = { ...findings.period, workMs: longWorkIn(samples) }
  const { served, lost } = byApplication(samples, period)
  const stop = stopOf(served, period, lost.length > 0)
  const unsuccessful = unsuccessfulIn(served, lost, period)
  const { fromMs = 0, ms = 0, hasEnded = true } = stop?.outage ?? {}
  const parts = {
    unsuccessful,
    ...(stop && { blocked: { fromMs, ms, hasEnded, fact: stopFact(stop) } }),
  }
  if (violation === undefined) {
    const availability = availabilityOf(findings, stop, lost, unsuccessful)
    return { headline: explained(findings, availability, stop, served, unsuccessful), ...parts }
  }
  const stated = { say: 'figures.violated', violation: violation.text.replace(/\.$/, '') }
  const { cause } = violation
  if (cause !== undefined)
    return { headline: { ...stated, say: 'figures.violated-because', cause }, cause, ...parts }
  const earlier = findings.servers.faults.filter((one) => 1000 * one.fromMs <= violation.at)
  if (violation.hasFlaws || earlier.length === 0) return { headline: stated, ...parts }
  const faults = causeOf(earlier, 0, violation.at / 1000, leaderEventsOf(findings.servers))
  return { headline: { ...stated, say: 'figures.violated-after', cause: faults }, ...parts }
}

function leaderEventsOf(servers: Servers): Servers['events'] {
  const sole = soleServersOf(servers)
  return servers.events.filter(({ node }) => !sole.includes(node))
}

/** What the clients saw, and how the count of their failures follows it, if it does. */
interface Availability {
  readonly what: Fact
  readonly joint?: 'and' | 'but'
}

/** The first that applies: nothing succeeded, an outage, a time without a leader, a dead application, or the latency. */
function availabilityOf(
  { figures, failovers, period, servers, answers, unwatched }: Findings,
  stop: Stop | undefined,
  lost: readonly Sample[],
  { count }: Unsuccessful,
): Availability {
  const { total } = figures
  const isFaultless = period.faults.length === 0
  const events = leaderEventsOf(servers)
  const after = (what: Fact, fromMs: Milliseconds, toMs: Milliseconds): Fact =>
    isFaultless
      ? { say: 'figures.faultless', what }
      : { say: 'figures.after', what, cause: causeOf(period.faults, fromMs, toMs, events) }
  if (total.count > 0 && total.answered === 0) return { what: noSuccess(total.count, answers) }
  if (stop !== undefined) {
    const { fromMs, ms, hasEnded } = stop.outage
    const quorum = lostQuorumIn(stop.outage, servers)
    if (quorum !== undefined) return { what: { ...quorum, what: stopFact(stop) } }
    const what = after(stopFact(stop), fromMs, fromMs + ms / 2)
    return hasEnded ? { what, joint: 'and' } : { what }
  }
  const failover = worstFailover(failovers)
  if (failover !== undefined && !isFaultless) {
    const { leaderless, before } = failover
    const say = clusterOf(before.node) === '' ? 'figures.masterless' : 'figures.leaderless'
    const what = { say, time: timeFact(leaderless) }
    return { what: after(what, leaderless.fromMs, leaderless.fromMs), joint: 'and' }
  }
  const own = longestOutage(lost, period.to)
  if (own !== null && count === 0)
    return { what: after({ say: 'figures.others-unaffected' }, own.fromMs, period.to / 1000) }
  if (total.count === 0) return { what: { say: 'figures.idle' } }
  const change = latencyChange(figures)
  const what = change ?? steadyState(figures)
  const late = isFaultless ? unwatched?.fromMs : undefined
  if (late !== undefined)
    return { what: { say: 'figures.late-fault', what, time: timeFact({ ms: late }) } }
  if (isFaultless) return { what, joint: 'but' }
  const calm = change ?? { say: 'figures.no-outage', what }
  return { what: after(calm, 0, period.to / 1000), joint: 'but' }
}

/** Adds the lab's explanation, if it has one, and the failures. */
function explained(
  { explain, servers, failovers, period, reasons }: Findings,
  { what, joint }: Availability,
  stop: Stop | undefined,
  served: readonly Sample[],
  { count, all }: Unsuccessful,
): Fact {
  const blocked = stop?.outage
  const isShare = period.faults.length === 0 || (blocked !== undefined && recurs(blocked))
  const suffix = isShare ? '' : '-count'
  const failures = failuresAmong(served, reasons)
  const lostQuorum = what.say === 'figures.no-quorum'
  const seen = { servers, blocked, lostQuorum, failures, samples: served, to: period.to }
  const clauses = explain ? clausesOf(explain, { ...seen, failover: worstFailover(failovers) }) : []
  const isCounted = joint !== undefined && count > 0
  if (clauses.length === 0)
    return isCounted ? { say: `figures.${joint}${suffix}`, what, count, all } : what
  const counted = { say: `figures.failures${suffix}`, count, all }
  const why = isCounted
    ? [...clauses, withReason(counted, failures, served, period.faults)]
    : clauses
  const hasColon = lostQuorum || what.say === 'figures.none-because'
  return { say: hasColon ? 'figures.continued' : 'figures.explained', what, why }
}

/** With the two most frequent reasons, because one often follows from the other. */
function noSuccess(count: number, answers: readonly AnswerKind[]): Fact {
  const why = answers
    .toSorted((a, b) => b.count - a.count)
    .slice(0, 2)
    .map(reasonFact)
  return why.length === 0
    ? { say: 'figures.none', count }
    : { say: 'figures.none-because', count, why }
}

/** Sets apart the calls to applications that are down, unless no other was asked meanwhile. */
function byApplication(
  samples: readonly Sample[],
  { faults, workMs = 0 }: Period,
): { readonly served: readonly Sample[]; readonly lost: readonly Sample[] } {
  // Long work may span a fault. Without its answer, the others' wait for that work would look like an outage.
  const isLost = (one: Sample): boolean =>
    asksDownApplication(one, faults) && !(workMs > 0 && one.outcome === 'answered')
  const lost = new Set(samples.filter(isLost))
  const down = new Set(Array.from(lost, ({ application }) => application))
  if (samples.every(({ application }) => down.has(application)))
    return { served: samples, lost: [] }
  return { served: samples.filter((one) => !lost.has(one)), lost: [...lost] }
}

function unsuccessfulIn(
  served: readonly Sample[],
  lost: readonly Sample[],
  { faults: [first] }: Period,
): Unsuccessful {
  const isUnsuccessful = ({ outcome }: Sample): boolean => outcome !== 'answered'
  const failed = served.filter(isUnsuccessful)
  const from = Math.min(1000 * (first?.fromMs ?? 0), failed[0]?.start ?? Number.POSITIVE_INFINITY)
  const isBounded = first !== undefined && failed.length > 0
  const to = isBounded
    ? failed.reduce((last, { end }) => Math.max(last, end), 0)
    : Number.POSITIVE_INFINITY
  return {
    count: failed.length,
    all: served.filter(({ start, end }) => end >= from && start < to).length,
    ofDownApplications: lost.filter(isUnsuccessful).length,
  }
}
