import type { Recording } from '@lockstep/grader/internal'
import { finalReaderId } from '@lockstep/sim'

/** Lanes are readable up to this length. */
const windowMsMax = 1_700
const windowMsMin = 250

/** The time window to draw for a recording: the client workload or its tail, including the blamed call. */
export function windowOf(
  { windowMs, operations, rows }: Recording,
  step: number | undefined,
): readonly [fromMs: number, toMs: number] {
  if (windowMs !== undefined) return windowMs
  const work = operations.filter(({ client }) => client.split('.')[0] !== finalReaderId)
  const first = (work[0] ?? operations[0])?.invokedAt ?? 0
  const last = (work.length > 0 ? work : operations).reduce(
    (latest, { invokedAt, endedAt = 0, outcome }) =>
      Math.max(latest, outcome === 'ok' ? endedAt : invokedAt + windowMsMin * 2_000),
    first,
  )
  const called = rows.flatMap((chunk) => chunk.at[chunk.step.indexOf(step ?? -1)] ?? [])[0] ?? last
  const toMs = Math.min(last, called + windowMsMin * 1_000) / 1_000
  const fromMs = Math.max(first / 1_000, toMs - windowMsMax)
  const length = Math.max(windowMsMin, toMs - fromMs)
  return [Math.max(0, fromMs - length * 0.04), fromMs + length * 1.24]
}
