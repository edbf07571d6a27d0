/** The answer of a run in one sentence. */
import type { Fact, Milliseconds, NodeId } from '@lockstep/process'
import { siteNamedBy } from '../sites.ts'
import type { Period, SiteFigures } from './breakdown.ts'
import { clusterOf, type LeaderEvent } from './event-counts.ts'
import { type Failover, worstFailover } from './failover.ts'
import type { FaultSpan } from './fault-spans.ts'
import { comparedAnswersMin, latencyChange, steadyState } from './latency-headline.ts'
import { longestOutage, type Outage, outageMsMin, outagesOf } from './outage.ts'
import { byKey, isWrite, operationFigures, type Sample } from './samples.ts'
import { figureSentences, timeFact } from './sentences.ts'

/** Some operations, and the words for their outage. */
interface Scope {
  readonly subject: Fact
  readonly samples: readonly Sample[]
}

interface Stop {
  readonly subject: Fact
  readonly outage: Outage
}

/** A gap is an outage if it is this many times as long as the usual wait, before the fault and after the gap. */
const unusualFactor = 1.5
/** A wider scope tells the story if its outage is at least this share of a narrower one's. */
const widerShare = 2 / 3
/** How many operations after a gap show the usual wait at that time. */
const followingCount = 8
/** Some clients tell the story if they waited this many times as long as the others, whose gap may be chance. */
const clientFactor = 3
/** Without a fault, a gap is an outage if it lasts this long, and this many median latencies. */
const faultless = { msMin: 1_000, factor: 5 }

/** The first that applies: nothing succeeded, an outage, a time without a leader, or the latency. */
export function headlineOf(
  figures: SiteFigures,
  failovers: readonly Failover[],
  samples: readonly Sample[],
  period: Period,
  events: readonly LeaderEvent[],
): Fact {
  const { total } = figures
  const after = (what: Fact, fromMs: Milliseconds, toMs: Milliseconds): Fact =>
    period.faults.length === 0
      ? { say: 'figures.faultless', what }
      : { say: 'figures.after', what, cause: causeOf(period.faults, fromMs, toMs, events) }
  const count = total.count - total.answered
  const withFailures = (say: string, what: Fact): Fact =>
    count === 0 ? what : { say, what, count, all: total.count }
  if (total.count > 0 && total.answered === 0) return { say: 'figures.none', count: total.count }
  const [wide, narrow] = [worstStop(samples, period), stopOfClients(samples, period)]
  const stop = narrow && narrow.outage.ms > clientFactor * (wide?.outage.ms ?? 0) ? narrow : wide
  if (stop !== undefined) {
    const { fromMs, ms, hasEnded } = stop.outage
    const what = after({ ...stop.subject, time: timeFact(stop.outage) }, fromMs, fromMs + ms / 2)
    return hasEnded ? withFailures('figures.and', what) : what
  }
  const { leaderless } = worstFailover(failovers) ?? {}
  if (leaderless !== undefined && period.faults.length > 0) {
    const what = { say: 'figures.leaderless', time: timeFact(leaderless) }
    return withFailures('figures.and', after(what, leaderless.fromMs, leaderless.fromMs))
  }
  if (total.count === 0) return { say: 'figures.idle' }
  const change = latencyChange(figures)
  const what = change ? after(change, 0, period.to / 1000) : steadyState(figures)
  return withFailures('figures.but', what)
}

/** The widest scope that has an outage about as bad as the worst one. */
function worstStop(samples: readonly Sample[], period: Period): Stop | undefined {
  const stops = scopesOf(samples).flatMap(({ subject, samples: own }) => {
    const outage = unusualOutage(own, period)
    return outage === undefined ? [] : [{ subject, outage }]
  })
  const longest = Math.max(...stops.map(({ outage }) => outage.ms))
  const worst = stops.filter(({ outage }) => outage.ms >= widerShare * longest)
  const stop = worst.find(({ outage }) => !outage.hasEnded) ?? worst[0]
  if (stop?.subject['sites'] === undefined) return stop
  // Several sites may be cut off together. The sentence has the time that is true of all.
  const alike = worst.filter(
    ({ subject, outage }) =>
      subject.say === stop.subject.say && outage.hasEnded === stop.outage.hasEnded,
  )
  const sites = alike.flatMap(({ subject }) => subject['sites'] ?? [])
  const ms = Math.min(...alike.map(({ outage }) => outage.ms))
  return { subject: { ...stop.subject, sites }, outage: { ...stop.outage, ms } }
}

/** The clients that waited longest after a fault, such as those of one frozen server. */
function stopOfClients(samples: readonly Sample[], period: Period): Stop | undefined {
  const ofLoad = samples.filter(({ isOfLoad }) => isOfLoad)
  const faultMs = period.faults[0]?.fromMs ?? 0
  // Under an unfair lock, one client or another waits long without any fault.
  const usual = operationFigures(ofLoad.filter(({ end }) => end <= 1000 * faultMs))
  if (usual.answered < comparedAnswersMin) return undefined
  const outages = Object.values(
    byKey(
      ofLoad,
      ({ client }) => client,
      (own) => unusualOutage(own, period),
    ),
  )
  const longest = Math.max(...outages.map((one) => one?.ms ?? 0))
  if (longest <= clientFactor * (usual.maxMs ?? 0)) return undefined
  const worst = outages.flatMap((one) => (one && one.ms >= widerShare * longest ? [one] : []))
  const [outage] = worst.toSorted((a, b) => a.ms - b.ms)
  const subject = { say: 'figures.clients-stopped', count: worst.length, all: outages.length }
  return outage && { subject, outage }
}

/** From the widest to the narrowest. */
function scopesOf(samples: readonly Sample[]): readonly Scope[] {
  const split = (
    some: readonly Sample[],
    key: 'site' | 'name',
    subjectOf: (name: string) => Fact,
  ): Scope[] =>
    Object.entries(
      byKey(
        some,
        (one) => one[key],
        (own) => own,
      ),
    ).map(([name, own]) => ({
      subject: subjectOf(name),
      samples: own,
    }))
  const writes = samples.filter(isWrite)
  return [
    { subject: { say: 'figures.stopped' }, samples },
    { subject: { say: 'figures.writes-stopped' }, samples: writes },
    ...split(samples, 'site', (sites) => ({ say: 'figures.site-stopped', sites })),
    ...split(writes, 'site', (sites) => ({ say: 'figures.site-writes-stopped', sites })),
    ...split(samples, 'name', (operation) => ({ say: 'figures.operation-stopped', operation })),
  ]
}

/** The longest outage that reaches past the first fault, unless these operations usually take about as long. */
function unusualOutage(
  samples: readonly Sample[],
  { to, horizon, faults }: Period,
): Outage | undefined {
  const faultMs = faults[0]?.fromMs
  if (faultMs === undefined) {
    const stall = longestOutage(samples, to, horizon)
    if (stall === null) return undefined
    // The answers that waited for the stall may be most of all, so those before it show what is usual.
    const before = operationFigures(samples.filter(({ end }) => end / 1000 <= stall.fromMs))
    const limitMs = faultless.factor * (before.p50Ms ?? operationFigures(samples).p50Ms ?? 0)
    return stall.ms > Math.max(faultless.msMin, limitMs) ? stall : undefined
  }
  const [outage] = outagesOf(samples, to, horizon)
    .filter(({ fromMs, ms }) => fromMs + ms > faultMs)
    .sort((a, b) => b.ms - a.ms)
  if (outage === undefined) return undefined
  const earlier = samples.filter(({ end }) => end <= 1000 * faultMs)
  const following = samples
    .filter(({ start }) => start >= 1000 * (outage.fromMs + outage.ms))
    .slice(0, followingCount)
  const usualMs = Math.max(
    longestOutage(earlier, 1000 * faultMs)?.ms ?? 0,
    operationFigures(following).maxMs ?? 0,
  )
  // Without a wait to compare with, the median of all must do.
  const limitMs = unusualFactor * (usualMs || (operationFigures(samples).p50Ms ?? 0))
  return outage.ms > Math.max(outageMsMin, limitMs) ? outage : undefined
}

/**
 * The faults that were in force at some time of a span, or else the last one before it. One that ended shortly before
 * counts too: a holder that was down for a moment blocks its lock for the whole TTL.
 */
function causeOf(
  faults: readonly FaultSpan[],
  fromMs: Milliseconds,
  toMs: Milliseconds,
  events: readonly LeaderEvent[],
): Fact {
  const begun = faults.filter((one) => one.fromMs <= toMs)
  const inForce = begun.filter((one) => (one.toMs ?? toMs) >= fromMs - (toMs - fromMs))
  if (inForce.length > 2) return { say: 'figures.cause-several', count: inForce.length }
  const [one = begun.at(-1) ?? faults[0], other] = inForce
  const first = faultCause(one, fromMs, toMs, events)
  if (other === undefined) return first
  return { say: 'figures.cause-two', first, second: faultCause(other, fromMs, toMs, events) }
}

/** One fault as the cause of what happened in a span. */
function faultCause(
  span: FaultSpan | undefined,
  fromMs: Milliseconds,
  toMs: Milliseconds,
  events: readonly LeaderEvent[],
): Fact {
  const { fault, fromMs: atMs = 0, toMs: endMs } = span ?? {}
  const other = { say: 'figures.cause-other', time: timeFact({ ms: atMs }) }
  if (fault?.do === 'partition') return { say: 'figures.cause-partition' }
  if (fault?.do === 'cut')
    return { say: 'figures.cause-cut', from: targetOf(fault.from), to: targetOf(fault.to) }
  if (fault === undefined || !('node' in fault)) return other
  const kind = fault.do === 'crash' && fault.silent === true ? 'power-off' : fault.do
  if (!(`figures.cause-${kind}` in figureSentences.en)) return other
  // A member that returns with a later term deposes the leader, although its absence did no harm.
  const isReturn =
    typeof endMs === 'number' &&
    endMs <= toMs &&
    fromMs > (atMs + endMs) / 2 &&
    fromMs - endMs < endMs - atMs
  if (isReturn && kind !== 'stall')
    return { say: 'figures.cause-return', node: targetOf(fault.node) }
  const leader = events.findLast(
    ({ isElected, at, node }) =>
      isElected && at <= 1000 * atMs && clusterOf(node) === clusterOf(fault.node),
  )?.node
  const isSiteKill = kind === 'crash' && siteNamedBy(fault.node) !== undefined
  const say = `figures.cause-${isSiteKill ? 'site-crash' : kind}`
  return { say, node: targetOf(fault.node, leader) }
}

function targetOf(name: string, leader?: NodeId): Fact | NodeId {
  const site = siteNamedBy(name)
  if (site !== undefined) return { say: 'figures.site', site }
  return name === leader ? { say: 'figures.leader' } : name
}
