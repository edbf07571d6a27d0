/** The figures of a run in the language of the page. */
import type { Fact } from '@lockstep/process'
import { type AnswerKind, type Figures, type Outage, Speaker } from '@lockstep/sim'
import { type Caveats, englishOf, figureSentences } from '@lockstep/sim/internal'
import { capitalized, milliseconds, words } from './words.ts'
import type { Run } from '../../run/run.ts'
import { language, texts, translate, translations } from '../../texts.ts'

/** A headline or a note of the figures. */
export function figureSentence(run: Run | undefined, fact: Fact): string {
  return capitalized(speakerFor(run).say(fact))
}

/** A kind of answer, or the reason of a failure. */
export function answerText(run: Run | undefined, kind: Pick<AnswerKind, 'words' | 'fact'>): string {
  const id = `answer.${kind.words}`
  const { fact } = kind
  const isKnown = fact !== undefined && fact.say in sentencesOf(run)
  return isKnown && language() !== 'en' && !(id in translations())
    ? speakerFor(run).say(fact)
    : translate(englishOf(kind), id)
}

/** Says which answers a run's latencies describe, unless they describe all. */
export function timedNote({ timedAnswer }: Pick<Figures, 'timedAnswer'>): string | undefined {
  return timedAnswer && words.figures.timed(translate(timedAnswer, `answer.${timedAnswer}`))
}

/** A time that has not ended is a lower bound. */
export function outageText(outage: Pick<Outage, 'ms' | 'hasEnded'> | null | undefined): string {
  return `${outage?.hasEnded === false ? '≥ ' : ''}${milliseconds(outage?.ms)}`
}

/** Whether clients asked, and no operation succeeded. A verdict then says little. */
export function hasNoSuccess({ total }: Figures): boolean {
  return total.count > 0 && total.answered === 0
}

/** What a median or a verdict over several runs would hide. */
export function caveatText({
  withSkippedFaults,
  withUnmodelled = 0,
  withoutSuccess,
}: Caveats): string {
  return words.list([
    ...(withUnmodelled === 0 ? [] : [words.vary.unmodelled(withUnmodelled)]),
    ...(withSkippedFaults === 0 ? [] : [words.vary.skipped(withSkippedFaults)]),
    ...(withoutSuccess === 0 ? [] : [words.vary.withoutSuccess(withoutSuccess)]),
  ])
}

/** The label of a figure, by its path among `metricsOf`. */
export function metricLabel(path: string): string {
  const { figures } = words
  const [group = '', ...rest] = path.split('.')
  const [, site, ofSite] =
    /^sites\.(.+?)\.((?:answersPerSecond|total|operations|longestOutage|outages|phases)\b.*)/.exec(
      path,
    ) ?? []
  if (site !== undefined && ofSite !== undefined) return `${site} · ${metricLabel(ofSite)}`
  const phase = Object.entries(figures.phases).find(([name]) => name === rest[0])?.[1]
  if (group === 'phases' && phase !== undefined)
    return `${figures.inPhase(phase)} · ${metricLabel(rest.slice(1).join('.'))}`
  if (group === 'safeguards')
    return figures.safeguard(translate(rest.join('.'), `mark.${rest.join('.')}`))
  const own = ownLabels()[path]
  if (own !== undefined) return own
  const last = rest.pop() ?? ''
  const measures: Readonly<Record<string, string>> = {
    count: figures.operations,
    answered: figures.answered,
    failed: figures.failed,
    unanswered: figures.unanswered,
    unsent: figures.unsent,
    perOperation: figures.messages,
    ms: `${figures.longestOutage}, ${texts.ms}`,
  }
  return `${subjectOf(group, rest)}: ${measures[last] ?? `${last.slice(0, -2)}, ${texts.ms}`}`
}

function ownLabels(): Readonly<Record<string, string>> {
  const { figures } = words
  const times = {
    'longestOutage.ms': figures.longestOutage,
    'leaderless.ms': figures.leaderless,
    'failover.detectionMs': figures.failover.detectionMs,
    'failover.electionMs': figures.failover.electionMs,
    'failover.retryMs': figures.failover.retryMs,
  }
  return {
    ...Object.fromEntries(
      Object.entries(times).map(([path, label]) => [path, `${label}, ${texts.ms}`]),
    ),
    answersPerSecond: figures.answersPerSecond,
    lateAnswers: figures.late,
    leaderChanges: figures.leaderChanges,
    skippedFaults: figures.skipped,
    unmodelled: figures.unmeasured,
    'messages.perOperation': figures.messages,
    'syncs.perOperation': figures.syncs,
  }
}

function subjectOf(group: string, names: readonly string[]): string {
  if (group === 'total') return words.figures.all
  if (group === 'pool') return words.figures.pool
  const inner = names.slice(1).join('.')
  if (group === 'answers') return translate(inner, `answer.${inner}`)
  return group === 'messages' ? inner : names.join('.')
}

function sentencesOf(run: Run | undefined): Readonly<Record<string, string>> {
  return {
    ...translations(),
    ...run?.header.speech?.sentences[language()],
    ...figureSentences[language()],
  }
}

function speakerFor(run: Run | undefined): Speaker {
  const names = new Map(run?.header.speech?.names)
  return new Speaker({ language: language(), sentences: sentencesOf(run), names })
}
