import type { Fact, NodeId, TraceEvent } from '@lockstep/process'
import { commonName } from '../kit/names.ts'
import type { Lab } from '../lab/lab.ts'
import { operatorId } from '../lab/participant.ts'
import type { Label } from '../lab/pictures.ts'
import { commonSentencesZh } from '../lab/sentences/zh.ts'
import { commonTranslationsZh } from '../lab/translations/zh.ts'
import type { Sentences } from '../lab/words.ts'
import type { ResolvedScenario } from '../scenario.ts'
import type { Trace } from '../trace.ts'

/** A step's description, as English text and as facts. */
export interface StepDescription {
  readonly text: string
  readonly facts?: readonly Fact[]
}

/** The participants' display names, and the message templates for a run's facts. */
export interface RunVocabulary {
  readonly names: readonly (readonly [id: NodeId, name: Label])[]
  readonly sentences: Readonly<Record<'en' | 'zh', Sentences>>
}

/** The display names and templates with which the page formats a run's facts. Missing Chinese falls back to English. */
export function vocabularyOf(
  lab: Lab,
  scenario: ResolvedScenario,
  participants: readonly NodeId[] = participantsOf(lab, scenario),
): RunVocabulary {
  const { views, words } = lab
  const en = words.en.sentences ?? {}
  // A lab with a phrasebook may translate the checkers' English in its own way.
  const common = !words.zh?.phrases?.length && commonTranslationsZh
  return {
    names: participants.flatMap((id) => {
      const name = views.name?.(id, scenario) ?? commonName(id)
      return name === undefined ? [] : [[id, name] as const]
    }),
    sentences: { en, zh: { ...commonSentencesZh, ...common, ...en, ...words.zh?.sentences } },
  }
}

function participantsOf(lab: Lab, scenario: ResolvedScenario): readonly NodeId[] {
  return [...lab.processes(scenario).map(({ id }) => id), ...operatorsOf(scenario)]
}

/** The client that changes the members, if the scenario does so. It joins the run with the first change. */
export function operatorsOf({ faults }: ResolvedScenario): readonly NodeId[] {
  return faults.some((fault) => fault.do === 'add' || fault.do === 'remove') ? [operatorId] : []
}

/** Describes a step in English, and as facts if the lab reports them. `events` are its rows, with their data. */
export function describeStep({ views }: Lab, events: readonly TraceEvent[]): StepDescription {
  const facts = views.reportStep?.(events)
  return { text: views.tell(events), ...(facts && { facts }) }
}

/** All rows of a row's step. A delivery gets its payload, which the trace stores with the send event. */
export function stepAround(trace: Trace, row: number): readonly TraceEvent[] {
  const { step, at } = trace.event(row)
  const isOfStep = (other: number): boolean => {
    if (other < 0 || other >= trace.length) return false
    const event = trace.event(other)
    return event.step === step && event.at === at
  }
  let first = row
  while (isOfStep(first - 1)) first--
  const events: TraceEvent[] = []
  for (let next = first; isOfStep(next); next++) {
    const event = trace.event(next)
    const isDelivery = event.kind === 'deliver' && event.cause >= 0
    events.push(isDelivery ? { ...event, data: trace.event(event.cause).data } : event)
  }
  return events
}
