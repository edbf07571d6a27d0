import { type Challenge, type Report, sayNote, timelineOf } from '@lockstep/grader'
import { coverageText, repeatFlagsOf, stateText } from '@lockstep/grader/internal'
import { counted } from '@lockstep/process/internal'
import { encodeLink } from '@lockstep/sim'
import { challengeUrl } from '../page-url.ts'
import { shellWord } from '../terminal/shell-word.ts'

const headlines: Readonly<Record<Report['result'], string>> = {
  passed: 'passed: no violation found',
  unsafe: 'unsafe',
  'too-careful': 'more careful than needed',
  'no-progress': 'not enough progress',
  error: 'the code could not be graded',
}

/** The graded submission. */
export interface Submission {
  readonly file: string
  /** The code, if the page can run it. */
  readonly code?: string
  /** The file of the failing run of a program. */
  readonly run?: string | undefined
}

/** The JSON report. The recording is for the page. */
export function reportDocument(
  { id }: Challenge,
  report: Report,
  { run }: Submission,
  lang: 'en' | 'zh',
): unknown {
  const { recording: _recording, note, ...rest } = report
  return { id, ...rest, run, ...(note && { note: { ...note, text: sayNote(note.fact, lang) } }) }
}

/** The human-readable report. */
export function reportLines(
  { id, words }: Challenge,
  report: Report,
  { file, code, run }: Submission,
  lang: 'en' | 'zh',
): readonly string[] {
  const { result, goal, verdict, note, why, found, tried, recording, output } = report
  const { title, goals } = words[lang] ?? words.en
  const states = tried.states === undefined ? '' : `${counted(tried.states, 'state')} of a search, `
  const generated =
    tried.generated === undefined ? '' : `${counted(tried.generated, 'generated scenario')}, `
  const location = note?.line === undefined ? '' : `${file}:${note.line}: `
  const all = `${counted(tried.scenarios, 'stored scenario')}, ${generated}${counted(tried.inputs, 'input')}, ${states}${counted(tried.seeds, 'seed')} from ${tried.firstSeed}`
  const shrunk = found && recording && `; shrunk from ${found.steps} steps to ${recording.steps}`
  const repeat = repeatFlagsOf(report)
  const isWatchable = result !== 'passed' && recording !== undefined && code !== undefined
  const rows: readonly (readonly [string, readonly (string | false | undefined)[]])[] = [
    ['Result', [headlines[result]]],
    ['Missed', [goal && goals[goal]]],
    ['Verdict', [verdict?.text]],
    ['Code', [note && location + sayNote(note.fact, lang)]],
    ['Why', [why?.[lang] ?? why?.en]],
    ['Steps', stepsOf(report, lang)],
    ['Nodes', nodesOf(report, lang)],
    ['Output', output],
    [
      'Tried',
      [
        all,
        tried.extended && coverageText(tried.extended, lang),
        result === 'passed' && 'That is evidence, not a proof.',
      ],
    ],
    [
      'Found',
      tried.extended !== undefined
        ? [result !== 'passed' && 'by the extended search']
        : [
            report.isFoundBySearch && 'by the systematic search',
            report.isGenerated && 'by a scenario that was generated from the runs of this answer',
            found && `by seed ${found.seed}${shrunk ?? ''}. Repeat it with --seed ${found.seed}`,
          ],
    ],
    ['Repeat', [repeat && `with ${repeat}`]],
    [
      'Watch',
      [
        isWatchable && `${challengeUrl(id, encodeLink({ code }))} (after: lockstep play)`,
        run && `lockstep play ${shellWord(run)}`,
      ],
    ],
  ]
  return [
    `${title} (${id})`,
    ...rows.flatMap(([name, lines]) =>
      lines
        .filter((line) => typeof line === 'string')
        .map((line, at) => (at === 0 ? name : '').padEnd(9) + printable(line)),
    ),
  ]
}

function stepsOf(report: Report, lang: 'en' | 'zh'): readonly string[] {
  return timelineOf(report).map(
    ({ at, fact }) => `${Math.round(at / 1000)} ms  ${sayNote(fact, lang)}`,
  )
}

function nodesOf({ state }: Report, lang: 'en' | 'zh'): readonly string[] {
  if (state === undefined) return []
  const { title, nodes } = stateText(state, lang)
  const width = Math.max(0, ...nodes.flatMap(({ lines }) => lines.map(({ time }) => time.length)))
  return [
    title,
    ...nodes.flatMap((node) => [
      node.title,
      ...node.lines.map(({ time, text }) => `  ${time.padStart(width)}  ${text}`),
    ]),
  ]
}

/** An answer's strings must not control the terminal. */
function printable(line: string): string {
  return line.replaceAll(/(?![\t\n])\p{Cc}/gu, '\ufffd')
}
