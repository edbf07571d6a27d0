import type { Milliseconds } from '@lockstep/process'
import type { Sample } from './samples.ts'

/** A time in which clients asked, and no operation was answered. */
export interface Outage {
  readonly fromMs: Milliseconds
  readonly ms: Milliseconds
  /** False if no answer ever came. It then lasted at least until the end of the measured period. */
  readonly hasEnded: boolean
}

/**
 * The longest outage; `null` without operations. An outage begins with an answer, or with the next request
 * if none was pending then, so idle time before it does not count. It begins by `to`. `samples` are in the order of their starts.
 */
export function longestOutage(samples: readonly Sample[], to: number): Outage | null {
  const answers = samples
    .flatMap(({ outcome, end }) => (outcome === 'answered' ? [end] : []))
    .sort((a, b) => a - b)
  let longest: Outage | null = null
  let lastAnswer = -1
  let first = 0
  for (const answer of [...answers, undefined]) {
    while ((samples[first]?.end ?? Number.POSITIVE_INFINITY) <= lastAnswer) first++
    const pending = samples[first]
    if (pending === undefined) break
    const from = Math.max(lastAnswer, pending.start)
    if (from > to) break
    const ms = ((answer ?? to) - from) / 1000
    if (ms >= 0 && (longest === null || ms > longest.ms))
      longest = { fromMs: from / 1000, ms, hasEnded: answer !== undefined }
    lastAnswer = answer ?? lastAnswer
  }
  return longest
}
