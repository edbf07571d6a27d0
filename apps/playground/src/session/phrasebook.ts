import { commonPhrasesZh, Phrasebook, type Phrases } from '@lockstep/sim'

/** The phrasebook for texts without facts: those of users' labs, saved runs and campaigns. */
export function phrasebookWith(phrases: Phrases = []): Phrasebook {
  return new Phrasebook([...commonPhrasesZh, ...phrases])
}
