import type { Milliseconds } from '@lockstep/process'
import type { Sample } from './samples.ts'

/** A time in which clients asked, and no operation was answered. */
export interface Outage {
  readonly fromMs: Milliseconds
  readonly ms: Milliseconds
  /** False if its end was not seen, because the clients had stopped asking. `ms` is then a lower bound. */
  readonly hasEnded: boolean
}

/** A shorter gap is a slow answer. */
export const outageMsMin: Milliseconds = 100

/** An answer after the horizon still ends an outage if only this share of it is in doubt. */
const horizonSlack = 0.1

/** The longest of `outagesOf`; `null` without operations. */
export function longestOutage(
  samples: readonly Sample[],
  to: number,
  horizon?: number,
): Outage | null {
  return outagesOf(samples, to, horizon).reduce<Outage | null>(
    (longest, one) => (longest === null || one.ms > longest.ms ? one : longest),
    null,
  )
}

/**
 * The waits for the next answer. Each begins with an answer, or with the next request if none was pending then, so idle
 * time does not count. Neither does the warm-up. Each begins by `to`. `all` are in the order of their starts.
 *
 * After the `horizon`, fewer clients ask. One that had gone on might have been answered sooner, so a later answer does not
 * show when the outage ended.
 */
export function outagesOf(
  all: readonly Sample[],
  to: number,
  horizon: number = Number.POSITIVE_INFINITY,
): Outage[] {
  const samples = all.filter(({ isWarmUp }) => isWarmUp !== true)
  const answers = all
    .flatMap(({ outcome, end }) => (outcome === 'answered' ? [end] : []))
    .sort((a, b) => a - b)
  const outages: Outage[] = []
  let lastAnswer = -1
  let first = 0
  for (const answer of [...answers, undefined]) {
    while ((samples[first]?.end ?? Number.POSITIVE_INFINITY) <= lastAnswer) first++
    const pending = samples[first]
    if (pending === undefined) break
    const from = Math.max(lastAnswer, pending.start)
    if (from > to) break
    const isSeen = answer !== undefined && answer - horizon <= horizonSlack * (answer - from)
    const until = isSeen ? answer : answer === undefined ? to : horizon
    const ms = (until - from) / 1000
    if (ms >= 0) outages.push({ fromMs: from / 1000, ms, hasEnded: isSeen })
    lastAnswer = answer ?? lastAnswer
  }
  return outages
}

/** When the first client of a load stopped asking, because its last operation had ended. */
export function horizonOf(samples: readonly Sample[], to: number): number {
  return samples.reduce(
    (first, { isOfLoad, end }) => (isOfLoad && end > to ? Math.min(first, end) : first),
    Number.POSITIVE_INFINITY,
  )
}
