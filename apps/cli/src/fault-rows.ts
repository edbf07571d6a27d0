import { counted } from '@lockstep/process/internal'
import type { SwarmReport } from '@lockstep/sim'
import { labelled } from './terminal/output.ts'

/** The rows of a report that say which faults were injected, and what was left out. */
export function faultRows({ runs, faults }: Pick<SwarmReport, 'runs' | 'faults'>): string[][] {
  const lines = Object.entries(faults?.kinds ?? {})
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([kind, { injected, skipped, runsWithoutTarget }]) => {
      const withoutTarget =
        runsWithoutTarget === 0 ? '' : `; no target in ${counted(runsWithoutTarget, 'run')}`
      return `${kind}: ${injected} injected, ${skipped} skipped${withoutTarget}`
    })
  const uncounted = runs - (faults?.runs ?? 0)
  if (uncounted > 0) lines.push(`not counted in ${counted(uncounted, 'run')} of an earlier release`)
  const unjudged = faults?.runsWithoutLiveness ?? 0
  const liveness = `not judged in ${counted(unjudged, 'run')}, where lost disks left no quorum; safety was judged`
  return [...labelled('Faults', lines), ...(unjudged === 0 ? [] : [['Liveness', liveness]])]
}
