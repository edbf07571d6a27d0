import type { NodeId, TraceEvent } from '@lockstep/process'
import {
  commonName,
  commonSentencesZh,
  commonTranslationsZh,
  type Lab,
  type ResolvedScenario,
} from '@lockstep/sim'
import type { FromSession, Speech } from './protocol.ts'

/** The words of an answer about a step. */
export type Told = Pick<Extract<FromSession, { readonly type: 'told' }>, 'text' | 'facts'>

/** What the page needs to put the facts of a run into words. A lab without Chinese speaks English there. */
export function speechOf(
  { views, words }: Lab,
  scenario: ResolvedScenario,
  participants: readonly NodeId[],
): Speech {
  const en = words.en.sentences ?? {}
  // A lab with a phrasebook may translate the checkers' English in its own way.
  const common = words.zh?.phrases === undefined && commonTranslationsZh
  return {
    names: participants.flatMap((id) => {
      const name = views.name?.(id, scenario) ?? commonName(id)
      return name === undefined ? [] : [[id, name] as const]
    }),
    sentences: { en, zh: { ...commonSentencesZh, ...common, ...en, ...words.zh?.sentences } },
  }
}

/** What a step did: in English, and as facts if the lab reports them. `events` are its rows, with their data. */
export function toldOf({ views }: Lab, events: readonly TraceEvent[]): Told {
  const facts = views.reportStep?.(events)
  return { text: views.tell(events), ...(facts && { facts }) }
}
