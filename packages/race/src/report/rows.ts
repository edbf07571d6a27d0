import { unreachable } from '@lockstep/process'
import { clippedToFit } from '@lockstep/process/internal'
import { oneLine, valueLengthMax } from '../proxy/text.ts'
import type { RaceFinding, RaceStep } from '../result.ts'
import { type Access, accessesOf, conflictingIn, isQuery, pairedMax } from './accesses.ts'
import { type StatementText, statementText } from './statement-text.ts'
import type { Words } from './words/words.ts'

/** What goes on in an actor's column beside a row. */
export type Span = 'transaction' | 'wait' | undefined

/** One step of a schedule. */
export interface StepRow extends StatementText {
  /** From 1, as a breakpoint counts. */
  readonly number: number
  readonly actor: number
  readonly type: 'statement' | 'response' | 'event'
  readonly text: string
  readonly isMarked: boolean
  /** One for each actor. */
  readonly spans: readonly Span[]
}

/** Consecutive statements of one actor, none of which matters to another. */
export interface Fold {
  readonly type: 'fold'
  readonly actor: number
  /** Such as `4-9`. */
  readonly numbers: string
  readonly text: string
  readonly spans: readonly Span[]
  readonly rows: readonly StepRow[]
}

export type Row = StepRow | Fold

const noText: StatementText = { reply: '', serial: '', source: [] }

export function rowsOf(
  finding: RaceFinding,
  actorCount: number,
  marked: readonly number[],
  words: Words['steps'],
): readonly Row[] {
  const accesses = accessesOf(finding.steps)
  const spans = spansOf(accesses, finding.steps.length, actorCount)
  const isMarked = ({ number }: Access): boolean => marked.includes(number)
  const writes = accesses
    .filter((one) => one.statement.kind === 'write' && !isQuery(one))
    .toSorted((a, b) => Number(isMarked(b)) - Number(isMarked(a)))
    .slice(0, pairedMax)
  const texts = new Map(
    accesses.map((one) => [one.number, statementText(one, writes, isMarked(one), words)]),
  )
  const rows = finding.steps.map(
    (step, index): StepRow => ({
      ...(texts.get(index + 1) ?? noText),
      number: index + 1,
      actor: step.actor,
      type: step.type === 'statement' || step.type === 'response' ? step.type : 'event',
      text: oneLine(isPoll(step) ? words.poll(textOf(step, words)) : textOf(step, words)),
      isMarked: marked.includes(index + 1),
      spans: spans[index] ?? [],
    }),
  )
  return folded(rows, irrelevantIn(accesses, finding, marked), words)
}

function isPoll(step: RaceStep): boolean {
  return step.type === 'statement' && step.poll?.statement.text === step.statement.text
}

function spansOf(accesses: readonly Access[], stepCount: number, actorCount: number): Span[][] {
  const spans = Array.from({ length: stepCount }, () => Array<Span>(actorCount).fill(undefined))
  const draw = (actor: number, first: number, last: number, span: Span): void => {
    for (const row of spans.slice(first - 1, last)) row[actor] = span
  }
  const firsts = new Map(accesses.toReversed().map((one) => [one.transaction, one]))
  for (const { actor, number, endsAt, transaction } of firsts.values())
    if (transaction !== undefined) draw(actor, number, endsAt, 'transaction')
  for (const { actor, number, waitedUntil } of accesses)
    if (waitedUntil !== undefined) draw(actor, number + 1, waitedUntil + 1, 'wait')
  return spans
}

/** The numbers of the statements that may fold away. The end of a transaction matters if any of its statements does. */
function irrelevantIn(
  accesses: readonly Access[],
  { differences }: RaceFinding,
  marked: readonly number[],
): ReadonlySet<number> {
  const conflicting = new Set(conflictingIn(accesses))
  // The conflict may lie behind a view or a trigger.
  if (conflicting.size + marked.length === 0) return new Set()
  const matters = (access: Access): boolean => {
    const { kind, writes } = access.statement
    return (
      marked.includes(access.number) ||
      !access.hasRun ||
      access.isDelivery === true ||
      access.statement.message !== undefined ||
      access.fault !== undefined ||
      access.waitedUntil !== undefined ||
      // Nobody knows what a stored procedure writes.
      (kind === 'write' && writes.length === 0) ||
      differences.some(({ name }) => writes.includes(name)) ||
      conflicting.has(access)
    )
  }
  const relevant = new Set(accesses.filter(matters).flatMap((one) => [one.number, one.endsAt]))
  return new Set(accesses.map(({ number }) => number).filter((number) => !relevant.has(number)))
}

function folded(
  rows: readonly StepRow[],
  irrelevant: ReadonlySet<number | undefined>,
  words: Words['steps'],
): readonly Row[] {
  const groups: [StepRow, ...StepRow[]][] = []
  for (const row of rows) {
    const group = groups.at(-1)
    const joins = group?.[0].actor === row.actor && irrelevant.has(group[0].number)
    if (joins && irrelevant.has(row.number)) group.push(row)
    else groups.push([row])
  }
  return groups.map((group) => {
    const [first] = group
    if (!irrelevant.has(first.number)) return first
    return {
      type: 'fold',
      actor: first.actor,
      numbers: [...new Set([first.number, group.at(-1)?.number])].join('-'),
      text: words.folded(group.length),
      spans: group.at(-1)?.spans ?? first.spans,
      rows: group,
    }
  })
}

function textOf(step: RaceStep, words: Words['steps']): string {
  switch (step.type) {
    case 'statement': {
      const { text, message } = step.statement
      return message ? words.events[message.type](message.name, message.body) : text
    }
    case 'response': {
      const { status, body } = step.response
      if (status === 0) return words.noResponse
      return `HTTP ${status} ${clippedToFit(body.trim(), valueLengthMax)}`.trimEnd()
    }
    case 'expire':
      return words.expire(step.keys.join(', '))
    case 'pause':
      return words.pause(step.ms)
    case 'start':
    case 'crash':
    case 'restart':
    case 'retry':
      return words[step.type]
    default:
      return unreachable(step)
  }
}
