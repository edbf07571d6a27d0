import type { ExtendedCoverage, Report } from './grading/report.ts'
import { noteSentences, sayNote } from './sentences.ts'

/** What the extended search tried, without a full stop. It names only the faults that happened. */
export function coverageText(
  { runs, steps, faults }: ExtendedCoverage,
  language: 'en' | 'zh',
): string {
  const digits = (count: number): string => count.toLocaleString('en')
  const kinds = Object.entries(faults)
    .filter(([, count]) => count > 0)
    .toSorted(([, one], [, other]) => other - one)
    .map(
      ([kind, count]) => `${noteSentences[language][`covered-${kind}`] ?? kind} ${digits(count)}`,
    )
  const say = kinds.length === 0 ? 'extended' : 'extended-with-faults'
  const list = kinds.join(language === 'zh' ? '、' : ', ')
  return sayNote({ say, runs: digits(runs), steps: digits(steps), list }, language)
}

/** The flags of `lockstep challenge` that repeat a report's extended search, if it had one. */
export function repeatFlagsOf({ tried: { firstSeed, extended } }: Report): string | undefined {
  return extended && `--seed ${firstSeed} --steps ${extended.steps}`
}
