/** The operations of a run by their kind of answer, or by the reason why they got none. */
import type { Fact, FactValue } from '@lockstep/process'
import { type OperationFigures, operationFigures, percentile, type Sample } from './samples.ts'

/** The operations that ended in the same way. */
export interface AnswerKind extends Pick<OperationFigures, 'count' | 'p50Ms' | 'p99Ms'> {
  readonly outcome: 'answered' | 'failed' | 'unanswered'
  /** The kind or the reason in English. Ids and numbers are left out, so that equal reasons meet. */
  readonly words: string
  /** The same for translation, if the client gave a fact. It keeps the numbers that all have in common. Otherwise `answer.WORDS` translates it. */
  readonly fact?: Fact
}

/** Rarer kinds of one outcome are counted together. */
const kindsMax = 8
/** A longer reason is a message with advice, and its code is the better name. */
const briefMax = 60
const wordsMax = 120

/** The kinds by outcome, the most frequent first. Their latencies include the operations that did not succeed. */
export function answerKindsOf(
  samples: readonly Sample[],
  reasons: ReadonlyMap<string, Fact> = new Map(),
): readonly AnswerKind[] {
  return (['answered', 'failed', 'unanswered'] as const).flatMap((outcome) => {
    const groups = new Map<string, Sample[]>()
    for (const sample of samples) {
      if (sample.outcome !== outcome || sample.answer === undefined) continue
      const words = briefWords(sample.answer, reasons.get(sample.answer))
      const group = groups.get(words) ?? []
      group.push(sample)
      groups.set(words, group)
    }
    const sorted = [...groups].sort(([, a], [, b]) => b.length - a.length)
    const rest = sorted.splice(kindsMax).flatMap(([, group]) => group)
    const kinds = sorted.map(([words, group]): AnswerKind => {
      const answers = [...new Set(group.map(({ answer = '' }) => answer))]
      const [fact, ...others] = answers.flatMap((answer) => reasons.get(answer) ?? [])
      return {
        outcome,
        words,
        ...(fact && { fact: commonFact(fact, others) }),
        ...durationsOf(group),
      }
    })
    return rest.length === 0 ? kinds : [...kinds, { outcome, words: 'other', ...durationsOf(rest) }]
  })
}

function durationsOf(group: readonly Sample[]): Pick<AnswerKind, 'count' | 'p50Ms' | 'p99Ms'> {
  const { count, p50Ms, p99Ms } = operationFigures(group)
  if (p50Ms !== null) return { count, p50Ms, p99Ms }
  const sorted = group.map(({ start, end }) => (end - start) / 1000).sort((a, b) => a - b)
  return { count, p50Ms: percentile(sorted, 50), p99Ms: percentile(sorted, 99) }
}

function briefWords(text: string, fact: Fact | undefined): string {
  const code = /\.([a-z-]+)$/.exec(fact?.say ?? '')?.[1]
  const isNamed = text.length > briefMax && code !== undefined && code !== 'unknown'
  return isNamed ? code.replaceAll('-', ' ') : stableWords(text)
}

function stableWords(text: string): string {
  return shortened(text).replaceAll(/[\w#/-]*\d(?:[\w#/.:-]*\w)?/g, '…')
}

/** A long text ends before its last clause that fits, or else after a whole word. */
function shortened(text: string): string {
  if (text.length <= wordsMax) return text
  const start = text.slice(0, wordsMax + 1)
  return (/^(.+)[:;,.] /.exec(start) ?? /^(.+) /.exec(start))?.[1] ?? text.slice(0, wordsMax)
}

/** A fact without the ids and numbers in which others differ from it. */
function commonFact({ say, ...fields }: Fact, others: readonly Fact[]): Fact {
  const entries = Object.entries(fields).map(([name, value]) => {
    const isCommon = others.every((other) => JSON.stringify(other[name]) === JSON.stringify(value))
    if (isCommon) return [name, value]
    return [
      name,
      typeof value === 'object' && !('say' in value) ? value.map(stableValue) : stableValue(value),
    ]
  })
  return { ...Object.fromEntries(entries), say }
}

function stableValue(value: FactValue): FactValue {
  if (typeof value !== 'object') return stableWords(String(value))
  return commonFact(value, [{ say: value.say }])
}

/** A kind in English. Unlike `words`, which is its key across runs, it has the numbers that all have in common. */
export function englishOf({ words, fact }: Pick<AnswerKind, 'words' | 'fact'>): string {
  const text = fact?.['text']
  return typeof text === 'string' && stableWords(text) === words ? shortened(text) : words
}
