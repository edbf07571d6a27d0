import type { NodeId, TraceEvent } from '@lockstep/process'
import {
  commonName,
  commonSentencesZh,
  commonTranslationsZh,
  type Lab,
  type ResolvedScenario,
} from '@lockstep/sim'
import { operatorId } from '@lockstep/sim/internal'
import type { FromSession, RunVocabulary } from './protocol.ts'

/** A step's description, as English text and as facts. */
export type StepDescription = Pick<
  Extract<FromSession, { readonly type: 'told' }>,
  'text' | 'facts'
>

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
