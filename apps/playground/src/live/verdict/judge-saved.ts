/** Reads the saved history of a live run, and repeats its checks. */
import { type History, type HistoryEvent, Refusal, type Verdict } from '@lockstep/process'
import { messageOf } from '@lockstep/process/async'
import type { Lab } from '@lockstep/sim'
import * as v from 'valibot'
import { lazyLabs } from '../../node/lazy-labs.ts'
import { loadLab } from '../../node/load-lab.ts'
import { historyAt, runChecker } from './check.ts'
import { fileLengthMax, type HistoryHeader } from './history-file.ts'
import { silentCheckers } from './report.ts'
import { VerdictLog } from './verdict-log.ts'

/** The verdict on a saved history, as the page showed it. */
export interface SavedJudgement {
  readonly lab: string
  readonly verdict: Verdict
  /** The other checkers' verdicts, and what was not judged. */
  readonly notes: readonly string[]
  /** Event `i` is in line `i + 2`. */
  readonly history: History
}

/** A run has one check for each violation, and its last one. */
const checksMax = 1_000

const count = v.pipe(v.number(), v.integer(), v.minValue(0))
const headerSchema = v.strictObject({
  lockstep: v.literal('history'),
  v: v.literal(1),
  lab: v.string(),
  checks: v.pipe(
    v.array(v.strictObject({ events: count, finalFrom: v.exactOptional(count) })),
    v.minLength(1),
    v.maxLength(checksMax),
  ),
})
const common = { at: v.number(), client: v.string(), id: count }
const eventSchema = v.variant('type', [
  v.strictObject({ type: v.literal('invoke'), ...common, op: v.optional(v.unknown()) }),
  v.strictObject({ type: v.literal('ok'), ...common, value: v.optional(v.unknown()) }),
  v.strictObject({ type: v.picklist(['fail', 'info']), ...common, why: v.string() }),
])

/**
 * Judges a saved history by its lab's own checkers. `undefined` if the text does not begin as such a file does.
 * `labFile` is the module of a lab that is not an area. Throws a `Refusal`.
 */
export async function judgeSaved(
  text: AsyncIterable<string> | Iterable<string>,
  labFile?: string,
): Promise<SavedJudgement | undefined> {
  let header: HistoryHeader | undefined
  const events: HistoryEvent[] = []
  for await (const line of linesOf(text)) {
    if (header !== undefined) events.push(eventOf(line, events.length + 2))
    else if (/^\s*\{.*"lockstep"/.test(line)) header = parsed(headerSchema, line, 1)
    else break
  }
  if (header === undefined) return undefined
  checkEvents(events, header)
  const lab = await labOf(header.lab, labFile)
  const log = new VerdictLog(lab, (index, check) => {
    const checker = lab.judges[index]
    return Promise.resolve(checker && runChecker(checker, historyAt(events, check)))
  })
  for (const check of header.checks) await log.check(events, check)
  const history = historyAt(events, log.last)
  const verdict = { ...log.verdict, text: log.verdict.text.replace(/\.$/, '') }
  return { lab: lab.name, verdict, notes: notesOf(lab, log), history }
}

function notesOf(lab: Lab, { verdict, verdicts, last }: VerdictLog): readonly string[] {
  const isFinal = last.finalFrom !== undefined
  const { waiting, idle } = silentCheckers(lab, verdicts, isFinal)
  const silent = [...waiting, ...idle]
  return [
    ...verdicts.flatMap((one) => (one === verdict ? [] : [`  ${one.is}  ${one.text}.`])),
    ...(silent.length > 0 ? [`These checkers had nothing to judge: ${silent.join(', ')}.`] : []),
    ...(isFinal ? [] : ['The history ends without final reads, so the verdict is provisional.']),
  ]
}

/** The name comes from a file, so it must never be run as a module. */
async function labOf(name: string, labFile: string | undefined): Promise<Lab> {
  const lab = await (labFile === undefined ? lazyLabs.get(name)?.() : loadLab(labFile))
  if (lab?.name === name) return lab
  throw badFile(1, `this is a history of the lab '${name}'. Name that lab's file with --lab`)
}

async function* linesOf(text: AsyncIterable<string> | Iterable<string>): AsyncGenerator<string> {
  let [rest, length] = ['', 0]
  for await (const piece of text) {
    if ((length += piece.length) > fileLengthMax)
      throw new Refusal('bad-history', `the file has more than ${fileLengthMax >> 20} MiB`)
    const [first = '', ...later] = piece.split('\n')
    const lines = [rest + first, ...later]
    rest = lines.pop() ?? ''
    yield* lines
  }
  if (rest.trim() !== '') yield rest
}

function eventOf(text: string, line: number): HistoryEvent {
  // JSON leaves out an operation or a value that is `undefined`.
  return parsed(eventSchema, text, line) as HistoryEvent
}

function parsed<Output>(
  schema: v.GenericSchema<unknown, Output>,
  text: string,
  line: number,
): Output {
  try {
    return v.parse(schema, JSON.parse(text))
  } catch (error) {
    throw badFile(line, messageOf(error))
  }
}

/** A file that was cut short or edited could hold although its run did not. */
function checkEvents(events: History, { checks }: HistoryHeader): void {
  const expected = checks.at(-1)?.events
  if (events.length !== expected)
    throw badFile(1, `the header announces ${expected} events, but ${events.length} follow`)
  const isOpen = new Map<number, boolean>()
  for (const [index, { type, id }] of events.entries()) {
    const isInvoke = type === 'invoke'
    if (isInvoke ? isOpen.has(id) : isOpen.get(id) !== true)
      throw badFile(index + 2, `operation ${id} must begin once, and then end at most once`)
    isOpen.set(id, isInvoke)
  }
}

function badFile(line: number, problem: string): Refusal {
  return new Refusal('bad-history', `line ${line}: ${problem}`)
}
