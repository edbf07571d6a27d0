import { unreachable } from '@lockstep/process'
import { type Adjustment, type Lab, Speaker } from '@lockstep/sim'
import { faultReport, resolveConflicts } from '@lockstep/sim/internal'
import { printDiagnostic } from './terminal/output.ts'

/** Says on stderr what has changed beside the given settings. */
export function printAdjustments(adjustments: readonly Adjustment[], prefix = ''): void {
  for (const one of adjustments) printDiagnostic(`lockstep: ${prefix}${sentenceOf(one)}`)
}

/** The settings, and the fallback of each other one that would conflict with them. Says which those are. */
export function withFallbacks(
  lab: Lab,
  settings: Readonly<Record<string, unknown>>,
): Readonly<Record<string, unknown>> {
  const { resolved } = resolveConflicts(
    lab.form,
    { ...lab.config, ...settings },
    Object.keys(settings),
  )
  printAdjustments(resolved.map((conflict) => ({ type: 'fallback', ...conflict })))
  return {
    ...settings,
    ...Object.fromEntries(resolved.map(({ setting, fallback }) => [setting, fallback])),
  }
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
