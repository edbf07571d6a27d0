import { commonPhrasesZh, Phrasebook, type Phrases } from '@lockstep/sim'

/** The phrasebook for unstructured messages: those of users' labs, and verdicts stored without a fact. */
export function phrasebookWith(phrases: Phrases = []): Phrasebook {
  return new Phrasebook([...commonPhrasesZh, ...phrases])
}
