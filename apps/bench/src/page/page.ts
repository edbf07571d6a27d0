import { labs, tracedAreas } from '@lockstep/playground/areas'
import { Playground } from '@lockstep/playground/browser'
import type { Lab } from '@lockstep/sim'
import { measureChallenges } from './challenges.ts'
import { measureFrames } from './frames.ts'
import { measureLoads } from './load.ts'
import { measureSwarms } from './swarms.ts'

/** A page metric and its budget. */
export interface PageRow {
  readonly figure: string
  readonly value: number
  readonly goal: number | ''
}

/** Measures the built page in Chromium: how much a lesson of each area loads, how long its scripts take a frame,
 * how fast a worker runs a swarm, and how long people wait for the grading of a challenge. `baseline` is the folder of
 * another build of the page, with which the loads are compared. */
export async function benchPage(
  lab: Lab,
  { measureMs, baseline }: { readonly measureMs: number; readonly baseline?: string | undefined },
): Promise<readonly PageRow[]> {
  const loads = await loadRows(baseline)
  const playground = await Playground.start()
  try {
    const { inFlight, sortedMs } = await measureFrames(playground, lab, measureMs)
    const swarms = await measureSwarms(playground, Math.ceil(measureMs / 200))
    const waits = await measureChallenges(playground, measureMs)
    const quantile = (share: number): number =>
      sortedMs[Math.ceil(sortedMs.length * share) - 1] ?? Number.NaN
    return [
      ...loads,
      row('messages in flight', inFlight),
      row('frames', sortedMs.length),
      row('scripts of a frame p50, ms', quantile(0.5)),
      row('scripts of a frame p95, ms', quantile(0.95), 8),
      row('swarm of raft, runs/s', swarms.batched),
      row('the same with a message for each turn, runs/s', swarms.plain),
      ...waits.flatMap(({ outcome, medianMs, slowest, slowestMs }) => [
        row(`${outcome} of a challenge, median ms`, medianMs),
        row(
          `${outcome} of the slowest one (${slowest}), ms`,
          slowestMs,
          outcome === 'first answer' ? 10_000 : 3_000,
        ),
      ]),
    ]
  } finally {
    await playground.end()
  }
}

async function loadRows(baseline: string | undefined): Promise<readonly PageRow[]> {
  const areas = [...labs, ...tracedAreas]
  const loads = await measureLoads(
    // A released baseline lacks the lessons that open the chapters.
    areas.map(({ experiments }) => experiments.find(({ id }) => !id.includes('-why'))?.id ?? ''),
    baseline,
  )
  return loads.flatMap(({ own, baseline: other }, i) => {
    const lesson = `a lesson of ${areas[i]?.name}`
    return [
      row(`${lesson}, KB by gzip`, own.kilobytes, 150),
      row(
        `${lesson}, ready after ms`,
        own.readyMs,
        other === undefined ? 500 : Math.round(other.readyMs / 3),
      ),
      ...(other === undefined
        ? []
        : [
            row('the baseline, KB by gzip', other.kilobytes),
            row('the baseline, ready after ms', other.readyMs),
          ]),
    ]
  })
}

function row(figure: string, value: number, goal: number | '' = ''): PageRow {
  return { figure, value: Math.round(value * 10) / 10, goal }
}
