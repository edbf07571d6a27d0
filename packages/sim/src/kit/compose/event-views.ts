import type { TraceEvent } from '@lockstep/process'
import type { Speaker } from '../../lab/speaker.ts'
import type { Views } from '../../lab/views.ts'
import { commonStep } from '../step-reports.ts'
import type { Architecture } from './architecture.ts'
import type { Lender } from './lender.ts'

type EventViews = Pick<Views<never, never>, 'glyph' | 'report' | 'reportStep' | 'sentence' | 'tell'>

/**
 * The views of a composed lab's events, in one scenario. An event belongs to the lab of its participant, and a
 * message to the lab of its lent end. `given` has what the composition itself defines.
 */
export function eventViews(
  own: EventViews,
  given: Partial<EventViews>,
  architecture: Architecture,
  english: Speaker,
): EventViews {
  const lenderOf = (event: TraceEvent | undefined): Lender | undefined =>
    architecture.lenderOf(architecture.groupOf(event?.node))
  const glyph: EventViews['glyph'] = (message, event) => {
    const lender = architecture.lenderBetween(event?.node, event?.peer)
    return lender ? lender.qualified(lender.views.glyph(message, event)) : own.glyph(message, event)
  }
  const report = (event: TraceEvent) => {
    const lender = lenderOf(event)
    return lender ? lender.qualified(lender.views.report?.(event)) : own.report?.(event)
  }
  const reportStep = (events: readonly TraceEvent[]) => {
    const lender = lenderOf(events[0])
    const facts = lender
      ? lender.qualified(lender.views.reportStep?.(events))
      : given.reportStep?.(events)
    return facts ?? commonStep(events, { glyph, report })
  }
  const sentence = (event: TraceEvent) => (lenderOf(event)?.views ?? own).sentence(event)
  // A lab that writes its English itself has no facts for the page to prefer.
  if (own.reportStep === undefined)
    return { glyph, sentence, tell: (events) => (lenderOf(events[0])?.views ?? own).tell(events) }
  return { glyph, report, reportStep, sentence, tell: (events) => english.tell(reportStep(events)) }
}
