import { raceFaults } from '../file/settings.ts'
import { oneLine } from '../proxy/text.ts'
import type { RaceFinding, RaceResult } from '../result.ts'
import { afterwards, spaced } from './afterwards.ts'
import { notesOn } from './doubt-notes.ts'
import { explain } from './explanation.ts'
import { type Row, rowsOf } from './rows.ts'
import { en } from './words/en.ts'
import { actorName } from '../actor-name.ts'
import type { LessonId, Words } from './words/words.ts'
import { zh } from './words/zh.ts'

/** How to write a report. */
export interface RaceReportOptions {
  /** English by default. */
  readonly language?: 'en' | 'zh'
  /** For text: the terminal's columns, 100 by default. Where the requests do not fit side by side, they are indented. */
  readonly width?: number
  /** For a page: what was tested, such as the race file's name. */
  readonly subject?: string
  /** The command that repeats the finding. */
  readonly replayCommand?: string
  /** Gives the address of a lesson of Lockstep's course. Without it, no lesson is named. */
  readonly lessonUrl?: (id: string) => string
}

export interface Line {
  readonly text: string
  readonly url?: string
  /** A command to copy, which is never wrapped. */
  readonly command?: string
  /** The lines that belong below it, such as the service's output. */
  readonly notes?: readonly string[]
}

export interface Section {
  readonly heading: string
  readonly lines: readonly Line[]
}

/** What both the terminal and the page show. No text in it has a control character. */
export interface Report {
  readonly words: Words
  readonly title: string
  /** What the verdict means, and what limits it. */
  readonly lead: string
  /** The damage and its cause, which come before the steps. */
  readonly summary: readonly Section[]
  readonly origin: string
  readonly columns: readonly { readonly name: string; readonly label: string }[]
  readonly rows: readonly Row[]
  readonly sections: readonly Section[]
}

/** A sentence can hold several bounded values, and must not lose its advice at the end. */
const sentenceLengthMax = 20_000
/** The steps have the whole statement. */
const decisiveLengthMax = 120

const clean = (text: string): string => oneLine(text, sentenceLengthMax)
const linesOf = (texts: readonly (string | false)[]): Line[] =>
  texts.flatMap((text) => (text === false ? [] : [{ text: clean(text) }]))

export function reportOf(result: RaceResult, options: RaceReportOptions): Report {
  const words = options.language === 'zh' ? zh : en
  const { finding, requests } = result
  const explanation = finding && explain(finding, words.causes)
  const actorCount = Math.max(
    requests.length,
    ...(finding?.steps ?? []).map((one) => one.actor + 1),
  )
  const { headings } = words
  const rows = finding ? rowsOf(finding, actorCount, explanation?.marked ?? [], words.steps) : []
  const summary = [
    {
      heading: headings.afterwards,
      lines: linesOf(finding ? afterwards(result, finding, words) : []),
    },
    {
      heading: headings.cause,
      lines: [
        ...causeLines(explanation?.sentences ?? [], rows, words),
        ...linesOf([finding?.sourceGap !== undefined && words.sourceGaps[finding.sourceGap]]),
        ...lessonLines(explanation?.lesson, options, words),
      ],
    },
    { heading: headings.doubts, lines: doubts(result, words) },
  ]
  const sections = [
    {
      heading: headings.searched,
      lines: [
        ...linesOf(searched(result, words)),
        ...linesOf((result.coverage.isolation ?? []).map(words.service.isolation)),
        ...replayLines(finding, options, words),
      ],
    },
    { heading: headings.unseen, lines: linesOf(unseen(result, words)) },
  ]
  const lead = [...leads(result, words), ...limits(result, words)]
  return {
    words,
    title: titleOf(result, words),
    lead: clean(lead.join(words.space)),
    summary: summary.filter(({ lines }) => lines.length > 0),
    origin: finding ? words.leads.origin(finding, result.isReplay) : '',
    columns: Array.from({ length: actorCount }, (_, actor) => ({
      name: actorName(actor),
      label: oneLine(requests[actor] ?? words.steps.worker),
    })),
    rows,
    sections,
  }
}

/** The explanation, and below it each decisive source line once. Without any, the decisive statements stand there. */
function causeLines(sentences: readonly string[], rows: readonly Row[], words: Words): Line[] {
  if (sentences.length === 0) return []
  const marked = rows.flatMap((row) => (row.type === 'statement' && row.isMarked ? [row] : []))
  const hasSources = marked.some(({ source }) => source.length > 0)
  const notes = new Map<string, string>()
  for (const { actor, number, source, text } of marked) {
    const place = hasSources ? source[0] : oneLine(text, decisiveLengthMax)
    if (place !== undefined && number !== undefined && !notes.has(place))
      notes.set(place, words.decisive(actorName(actor), number, place))
  }
  return [{ text: clean(sentences.join(words.space)), notes: [...notes.values()] }]
}

function differsOnlyInResponses(finding: RaceFinding | undefined): boolean {
  const types = finding?.type === 'not-serial' ? finding.differences.map(({ type }) => type) : []
  return types.length > 0 && types.every((type) => type === 'response' || type === 'after')
}

function titleOf({ verdict, isReplay, invariant, finding }: RaceResult, { titles }: Words): string {
  const type = verdict === 'violated' ? finding?.type : undefined
  if (type === 'failed-request' || type === 'stopped-listener' || type === 'endless-requeue')
    return titles[type]
  if (verdict === 'violated' && differsOnlyInResponses(finding)) return titles['only-responses']
  if (verdict === 'violated') return titles[invariant === undefined ? 'not-serial' : 'invariant']
  return titles[verdict === 'nothing-found' && isReplay ? 'not-repeated' : verdict]
}

function leads({ verdict, isReplay, finding, coverage }: RaceResult, words: Words): string[] {
  const { undecided, stuck, notRepeated, nothingFound } = words.leads
  if (verdict === 'violated') return []
  if (verdict === 'undecided') return finding?.type === 'stuck' ? [undecided, stuck] : [undecided]
  return [isReplay ? notRepeated : nothingFound(coverage.schedules)]
}

/** What stands beside a verdict, since it could change it. */
function limits({ coverage, verdict }: RaceResult, { service }: Words): string[] {
  return [
    ...(coverage.otherPorts ?? []).map(service.otherPort),
    ...(coverage.unconsumedQueues ?? []).map(service.unconsumedQueue),
    ...(coverage.hasRunningBroker && verdict !== 'violated' ? [service.runningBroker] : []),
  ]
}

function doubts(result: RaceResult, words: Words): Line[] {
  return result.doubts.map((doubt) => ({
    text: clean(
      doubt.code === 'left-plan' && result.isReplay
        ? words.replayLeftPlan
        : words.doubts[doubt.code](oneLine(spaced(doubt.detail))),
    ),
    notes: notesOn(doubt, words.service).map(clean),
  }))
}

function searched(result: RaceResult, { coverage: words }: Words): (string | false)[] {
  const { coverage, invariant, requests, verdict, isReplay, finding } = result
  const counts = [words.bounds(requests.length, coverage), words.counts(coverage)]
  const servers = coverage.servers.length > 0 && words.servers(coverage.servers)
  const wentOn = finding?.type === 'failed-request' || differsOnlyInResponses(finding)
  const ending = wentOn ? words.wentOn : words.stopped
  if (verdict === 'violated') return [...counts, !isReplay && ending, servers]
  const faults = raceFaults.filter((fault) => coverage.faults[fault] !== undefined)
  return [
    ...counts,
    invariant === undefined ? words.compared : words.invariant(spaced(invariant)),
    faults.length === 0 && words.noFaults,
    ...faults.map((fault) => {
      const schedules = coverage.faults[fault] ?? 0
      return schedules === 0 ? words.neverApplied(fault) : words.applied(fault, schedules)
    }),
    faults.includes('expire') && words.expireMs(coverage.expireMs),
    faults.includes('pause') && words.pauseMs(coverage.pauseMs),
    ...coverage.errors.map(words.error),
    ...(coverage.refusals ?? []).map(words.refusal),
    coverage.repaired > 0 && words.repaired(coverage.repaired),
    servers,
  ]
}

/** A violation stands whatever else was missed. */
function unseen(result: RaceResult, { unseen: words }: Words): (string | false)[] {
  const { settleMs, faults, pauseMs, seesOtherPeers, background, uncompared } = result.coverage
  if (result.verdict === 'violated') return [words.always]
  return [
    words.always,
    words.late(settleMs),
    words.timeouts(faults.pause === undefined ? undefined : pauseMs),
    !seesOtherPeers && words.otherPeers,
    ...background.map(words.background),
    uncompared.length > 0 && words.uncompared(uncompared),
    ...(result.coverage.excused ?? []).map(({ name, reason }) => words.excused[reason](name)),
    ...(result.invariant === undefined
      ? [words.timesAndTtls, words.wrongRefusal]
      : [words.beyondInvariant]),
  ]
}

function lessonLines(
  id: LessonId | undefined,
  { lessonUrl }: RaceReportOptions,
  words: Words,
): Line[] {
  return id && lessonUrl ? [{ text: words.lessons[id], url: clean(lessonUrl(id)) }] : []
}

function replayLines(
  finding: RaceFinding | undefined,
  { replayCommand }: RaceReportOptions,
  words: Words,
): Line[] {
  if (finding === undefined || replayCommand === undefined) return []
  return [{ text: words.coverage.replay, command: clean(replayCommand) }]
}
