/** What a campaign keeps of a violation: its cause, by which it is grouped, and its message. */
import type { Fact, FactValue, Verdict } from '@lockstep/process'
import { commonSentencesZh, commonTranslationsZh, Speaker, type Words } from '@lockstep/sim'

export const textLengthMax = 1000

export interface Cause {
  /** The codes of the verdict's fact and its clauses. Absent for free text, and in the results of earlier releases. */
  readonly code?: string | undefined
  /** The message without numbers and quoted text. It labels the group, and stands in for a missing code. */
  readonly cause: string
}

export interface ViolationMessage {
  readonly text: string
  /** The sentence of the verdict's fact in Chinese. It is stored because a reader may not have the lab. */
  readonly zh?: string | undefined
}

export function causeOfViolation(verdict: Verdict, words: Words): Cause {
  const { text } = verdict
  // After the colon, a history checker lists the operations involved.
  const [claim = ''] = 'operations' in verdict ? text.split(': ') : [text]
  const fact = factOfMessage(verdict, words)
  return { cause: masked(claim), code: fact && codeOfClaim(fact, claim, words) }
}

/**
 * One code can wrap the reasons of different bugs, so the facts nested in the claim count too. Only the
 * messages tell apart reasons in free text, such as those of exceptions.
 */
function codeOfClaim(
  fact: Fact,
  claim: string,
  { en: { sentences = {} } }: Words,
): string | undefined {
  const speaker = new Speaker({ sentences })
  const valuesIn = ({ say, text = [], ...fields }: Fact): readonly FactValue[] =>
    // Without a sentence, `text` is the fact's own English.
    [...Object.values(fields), say in sentences ? text : []]
      .flat()
      .flatMap((value) => (typeof value === 'object' ? [value, ...valuesIn(value)] : [value]))
  const values = valuesIn(fact).filter((value) => claim.includes(speaker.say(value)))
  const hasFreeText = values.some((value) => typeof value === 'string' && /\s/.test(value))
  if (hasFreeText || fact.say === 'sim.threw') return undefined
  const nested = values.filter((value) => typeof value === 'object').map(({ say }) => say)
  return [fact.say, ...new Set(nested.sort())].join(' ').slice(0, textLengthMax)
}

export function isSameCause(a: Cause, b: Cause): boolean {
  return a.code === undefined || b.code === undefined ? a.cause === b.cause : a.code === b.code
}

export function messageOfViolation(verdict: Verdict, words: Words): ViolationMessage {
  const text = verdict.text.slice(0, textLengthMax)
  const fact = factOfMessage(verdict, words)
  const sentences = {
    ...commonSentencesZh,
    // A lab with a phrasebook may translate the checkers' English in its own way.
    ...(!words.zh?.phrases?.length && commonTranslationsZh),
    ...words.en.sentences,
    ...words.zh?.sentences,
  }
  const zh = fact && new Speaker({ language: 'zh', sentences }).say(fact).slice(0, textLengthMax)
  return { text, zh: zh === text ? undefined : zh }
}

/** The verdict's fact, unless the lab has replaced the message that was made from it. */
function factOfMessage(
  { fact, text }: Verdict,
  { en: { sentences = {} } }: Words,
): Fact | undefined {
  return fact && new Speaker({ sentences }).say(fact) === text ? fact : undefined
}

function masked(claim: string): string {
  return claim
    .slice(0, textLengthMax)
    .replaceAll(/"[^"]*"|[\w.-]*\d\w*/g, '…')
    .replaceAll(/…(?:(?:, |:| and )…)+/g, '…')
}
