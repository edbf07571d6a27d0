import type { Run } from '../execution.ts'
import { kindOf } from './effects.ts'

/** Counts of the planned faults of one kind. */
export interface FaultCount {
  readonly injected: number
  /** The lab declined them, or they changed nothing, like a crash of a node that is down. */
  readonly skipped: number
  /** Runs whose profile includes this kind, but that have no target for it. */
  readonly runsWithoutTarget: number
}

/** Fault counts, summed over several runs. */
export interface FaultCounts {
  /** The runs that were counted. */
  readonly runs: number
  readonly kinds: Readonly<Record<string, FaultCount>>
  /** Runs in which only safety was checked, because lost disks had left no quorum. */
  readonly runsWithoutLiveness: number
}

const none: FaultCount = { injected: 0, skipped: 0, runsWithoutTarget: 0 }

/** Counts the faults of one run. `hasTarget` says for each kind of its profile whether it had a target. */
export function countFaults(
  { scenario, skipped = new Map() }: Pick<Run<unknown>, 'scenario' | 'skipped'>,
  hasTarget: ReadonlyMap<string, boolean>,
): FaultCounts {
  const planned = scenario.faults.map(kindOf)
  const kinds = Array.from(
    new Set([...hasTarget.keys(), ...planned]),
    (kind): [string, FaultCount] => [
      kind,
      {
        injected: planned.filter((one) => one === kind).length - (skipped.get(kind) ?? 0),
        skipped: skipped.get(kind) ?? 0,
        runsWithoutTarget: hasTarget.get(kind) === false ? 1 : 0,
      },
    ],
  )
  const runsWithoutLiveness = skipped.get('liveness') ?? 0
  return { runs: 1, kinds: Object.fromEntries(kinds), runsWithoutLiveness }
}

/** Adds two counts. A report of an earlier release has none. */
export function mergeFaultCounts(
  a: FaultCounts | undefined,
  b: FaultCounts | undefined,
): FaultCounts | undefined {
  if (a === undefined || b === undefined) return a ?? b
  const kinds = { ...a.kinds }
  for (const [kind, count] of Object.entries(b.kinds)) {
    const { injected, skipped, runsWithoutTarget } = kinds[kind] ?? none
    kinds[kind] = {
      injected: injected + count.injected,
      skipped: skipped + count.skipped,
      runsWithoutTarget: runsWithoutTarget + count.runsWithoutTarget,
    }
  }
  const runsWithoutLiveness = a.runsWithoutLiveness + b.runsWithoutLiveness
  return { runs: a.runs + b.runs, kinds, runsWithoutLiveness }
}
