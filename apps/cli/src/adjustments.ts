import { unreachable } from '@lockstep/process'
import { type Adjustment, Speaker } from '@lockstep/sim'
import { faultReport } from '@lockstep/sim/internal'
import { printDiagnostic } from './terminal/output.ts'

/** Says on stderr what has changed beside the given settings. */
export function printAdjustments(adjustments: readonly Adjustment[], prefix = ''): void {
  for (const one of adjustments) printDiagnostic(`lockstep: ${prefix}${sentenceOf(one)}`)
}

function sentenceOf(adjustment: Adjustment): string {
  const speaker = new Speaker()
  switch (adjustment.type) {
    case 'fallback':
      return `${adjustment.setting} is now ${adjustment.fallback} (${speaker.say(adjustment.why)}).`
    case 'failure':
      return `The failure '${adjustment.name}' has nothing to hit in this design, so there is no fault.`
    case 'faults': {
      const dropped = adjustment.dropped.map((fault) => speaker.say(faultReport(fault)))
      const loss = dropped.length === 0 ? '' : ` Dropped: ${dropped.join('; ')}.`
      return `This design has no ${adjustment.absent.join(', ')}, so no fault names them any more.${loss}`
    }
    default:
      return unreachable(adjustment)
  }
}
