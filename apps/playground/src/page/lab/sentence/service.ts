import type { NodeId } from '@lockstep/process'
import { idleUs, type Outage, type Request, type Requests, waitUsMin } from './requests.ts'

/** What the clients get. Times are in microseconds. */
export type Service =
  /** No client has asked for a while. */
  | { readonly is: 'idle' }
  /** It is too early to tell. */
  | { readonly is: 'unknown' }
  | { readonly is: 'served' }
  /** Every answer is a refusal such as 'sold out'. This is the most frequent one. */
  | { readonly is: 'refused'; readonly refusal: string }
  | { readonly is: 'recovered'; readonly outage: number }
  /** Only the requests to some faulty servers do not succeed. */
  | { readonly is: 'others-served'; readonly servers: readonly NodeId[] }
  | { readonly is: 'some-fail' }
  | { readonly is: 'some-wait'; readonly longest: number }
  /** Outages and short bursts of answers take turns. */
  | { readonly is: 'stalling'; readonly longest: number }
  /** Nothing succeeds. `servers` are faulty, and are named if every open request waits for one of them. */
  | { readonly is: 'blocked'; readonly since: number; readonly servers: readonly NodeId[] }

/** The requests of a run, seen from one moment. */
export interface Traffic {
  readonly requests: Pick<Requests, 'all' | 'outages'>
  readonly at: number
  /** When the last fault or repair happened. */
  readonly changedAt: number | undefined
  /** The servers that are down, paused or cut off. */
  readonly faulty: readonly NodeId[]
}

/** All but the beginning and the end of an outage is judged only this often, so that the sentence does not flicker. */
const judgedEveryUs = 1_000_000
/** The first judgement after a change comes sooner, because a simulation plays slowly. */
const firstJudgedUs = 200_000
/** The requests of this time tell how the system does now. */
const recentUs = 3_000_000
/** A healthy system rolls a few transactions back too. */
const failingShareMin = 0.1

export function serviceOf(traffic: Traffic): Service {
  const { requests, at, changedAt } = traffic
  const recent = requests.all.filter(
    ({ start, end }) => start <= at && end >= at - idleUs - judgedEveryUs - recentUs,
  )
  if (recent.every(({ end }) => end < at - idleUs)) return { is: 'idle' }
  const outage = requests.outages.findLast(({ from }) => from + waitUsMin <= at)
  const longest = longestStall(traffic, outage)
  if (longest !== undefined) return { is: 'stalling', longest }
  if (outage !== undefined && outage.to > at) {
    const then = lastJudged(outage.from, at)
    const open = recent.filter(({ start, end }) => start <= then && end > then)
    const isStuck = open.some(({ start }) => then - start >= waitUsMin / 2)
    const servers = isStuck ? faultyServersOf(open, then, traffic) : []
    return { is: 'blocked', since: outage.from, servers }
  }
  // The first answers of a run take a while, which is no outage.
  const isRecent =
    outage?.hasRecovered === true && changedAt !== undefined && outage.to >= changedAt
  const ended = isRecent ? outage : undefined
  const from = ended?.to ?? changedAt ?? 0
  // A new judgement waits for a success. Otherwise an outage might replace it a moment later.
  const successes = recent.filter(({ isSuccess, end }) => isSuccess && end <= at)
  const succeededAt = successes.reduce((latest, { end }) => Math.max(latest, end), from)
  const first = succeededAt >= from + firstJudgedUs ? from + firstJudgedUs : from
  const then = Math.max(first, lastJudged(from, succeededAt))
  return judged(recent, { ...traffic, at: then }, from, ended)
}

/** The longest of the outages since the last change, if two have ended and the latest one is like them. */
function longestStall(
  { requests, at, changedAt = 0 }: Traffic,
  latest: Outage | undefined,
): number | undefined {
  const ended = requests.outages.filter(
    ({ to, hasRecovered }) => hasRecovered && to > changedAt && to <= at,
  )
  if (latest === undefined || ended.length < 2) return undefined
  const longest = Math.max(...ended.map(({ from, to }) => to - from))
  const goesOn =
    latest.to > at ? at - latest.from <= longest + waitUsMin : at - latest.to <= recentUs
  return goesOn ? longest : undefined
}

function lastJudged(from: number, at: number): number {
  return at - ((at - from) % judgedEveryUs)
}

/** The service of the requests since `from`, which is the last change or the end of the outage after it. */
function judged(
  recent: readonly Request[],
  traffic: Traffic,
  from: number,
  outage: Outage | undefined,
): Service {
  const { at } = traffic
  const recovered = outage && ({ is: 'recovered', outage: outage.to - outage.from } as const)
  // A request that was under way says little about what has followed, unless it has ended the outage.
  const tells = ({ start, end, isSuccess }: Request): boolean =>
    start >= from || (isSuccess && end === outage?.to)
  const sample = recent.filter((one) => tells(one) && one.end <= at && one.end > at - recentUs)
  const successes = sample.filter(({ isSuccess }) => isSuccess)
  if (successes.length === 0) return { is: 'unknown' }
  const failures = sample.filter(({ isSuccess }) => !isSuccess)
  const waiting = recent.filter(({ start, end }) => end > at && at - start >= waitUsMin)
  const unserved = [...failures, ...waiting]
  const servers = [...new Set(unserved.flatMap((one) => faultyServersOf([one], at, traffic)))]
    .filter((id) => !successes.some(({ server }) => server.after(at) === id))
    .sort()
  const isOfOthers = ({ server }: Request): boolean => !servers.includes(server.after(at) ?? '')
  const longest = waiting.find(isOfOthers)
  // Right after an outage, the requests that have waited for its end are about to get their answers.
  if (at > from) {
    if (failures.filter(isOfOthers).length >= failingShareMin * sample.length)
      return { is: 'some-fail' }
    if (longest !== undefined) return { is: 'some-wait', longest: at - longest.start }
  }
  if (servers.length > 0) return { is: 'others-served', servers }
  const refusal = commonRefusal(successes)
  return refusal === undefined ? (recovered ?? { is: 'served' }) : { is: 'refused', refusal }
}

/** The servers that some requests have asked by `at`; none, unless each of them is faulty. */
function faultyServersOf(
  requests: readonly Request[],
  at: number,
  { faulty }: Traffic,
): readonly NodeId[] {
  const asked = new Set(requests.map(({ server }) => server.after(at)))
  const servers = faulty.filter((id) => asked.has(id))
  return servers.length === asked.size ? servers : []
}

function commonRefusal(answered: readonly Request[]): string | undefined {
  const counts = new Map<string, number>()
  for (const { refusal } of answered) {
    if (refusal === undefined) return undefined
    counts.set(refusal, (counts.get(refusal) ?? 0) + 1)
  }
  return [...counts].sort(([, a], [, b]) => b - a)[0]?.[0]
}
