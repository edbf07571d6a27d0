/** What a campaign keeps of a violation: its cause, by which it is grouped, and its message. */
import type { Fact, Verdict } from '@lockstep/process'
import { commonSentencesZh, commonTranslationsZh, Speaker, type Words } from '@lockstep/sim'

export const textLengthMax = 1000

export interface Cause {
  /** The code of the verdict's fact. Absent for free text, and in the results of earlier releases. */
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
  const code = factOfMessage(verdict, words)?.say.slice(0, textLengthMax)
  // All exceptions share one code, so only their messages tell them apart.
  return { cause: maskedMessage(verdict), code: code === 'sim.threw' ? undefined : code }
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
    ...(words.zh?.phrases === undefined && commonTranslationsZh),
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

function maskedMessage(verdict: Verdict): string {
  const { text } = verdict
  // After the colon, a history checker lists the operations involved.
  const [claim = ''] = 'operations' in verdict ? text.split(': ') : [text]
  return claim
    .slice(0, textLengthMax)
    .replaceAll(/"[^"]*"|[\w.-]*\d\w*/g, '…')
    .replaceAll(/…(?:(?:, |:| and )…)+/g, '…')
}
