import { warnOfMisspelling } from '@lockstep/process/internal'
import type { RaceResult } from '../result.ts'
import { type Line, type RaceReportOptions, type Report, reportOf, type Section } from './report.ts'
import type { Row, Span } from './rows.ts'
import { padded, widthOf, wrapped } from './width.ts'

const widthMin = 40
const columnWidth = { min: 44, max: 80 }
/** The page has the whole statement. */
const statementLengthMax = 240

/** Box-drawing characters and arrows take one column or two, depending on the terminal's language. */
const signs = { marked: '*', transaction: '|', wait: ':' } as const

/** Writes the report of a search as plain text, with a column for each request. It has no control characters but line feeds. */
export function raceReport(result: RaceResult, options: RaceReportOptions = {}): string {
  warnOfMisspelling(options, ['language', 'width', 'subject', 'replayCommand', 'lessonUrl'])
  const report = reportOf(result, options)
  const width = Math.max(widthMin, options.width ?? 100)
  const { words, title, lead, summary, origin, rows, sections } = report
  const block = ({ heading, lines }: Section): string[] => [
    heading,
    ...lines.flatMap((one) => item(one, width)),
  ]
  const blocks = [
    [title, lead].flatMap((text) => (text === '' ? [] : wrapped(text, width))),
    ...summary.map(block),
    origin === '' ? [] : [words.headings.steps, ...wrapped(origin, width)],
    ...(rows.length > 0 ? [schedule(report, width), legend(report, width)] : []),
    ...sections.map(block),
  ]
  return blocks
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.map((line) => line.trimEnd()).join('\n'))
    .join('\n\n')
}

function item({ text, url, command, notes = [] }: Line, width: number): string[] {
  const below = notes.flatMap((note) =>
    wrapped(note, width - 6).map((line, index) => (index === 0 ? '  ' : '    ') + line),
  )
  const lines = [...wrapped(text, width - 2), ...below, ...[url ?? command ?? []].flat()]
  return lines.map((line, index) => `${index === 0 ? '-' : ' '} ${line}`)
}

function legend({ rows, words }: Report, width: number): string[] {
  const used = new Set(
    rows.flatMap((row) => [...row.spans, row.type !== 'fold' && row.isMarked && 'marked']),
  )
  const entries = (['marked', 'transaction', 'wait'] as const)
    .filter((name) => used.has(name))
    .map((name) => `${signs[name]} ${words.legend[name]}`)
  const line = entries.join('   ')
  return line === '' || widthOf(line) > width ? entries : [line]
}

function schedule(report: Report, width: number): string[] {
  const gutter = Math.max(...report.rows.map((row) => numberOf(row).length)) + 1
  const each = Math.min(columnWidth.max, Math.floor((width - gutter) / report.columns.length))
  const { head, linesOf } =
    each >= columnWidth.min ? wide(report, each) : narrow(report, width - gutter)
  const numbered = (number: string, lines: readonly string[]): string[] =>
    lines.map((line, index) => `${(index === 0 ? number : '').padStart(gutter - 1)} ${line}`)
  return [
    ...numbered('', head),
    ...report.rows.flatMap((row) => numbered(numberOf(row), linesOf(row))),
  ]
}

interface Layout {
  readonly head: readonly string[]
  readonly linesOf: (row: Row) => readonly string[]
}

function wide({ columns }: Report, each: number): Layout {
  const beside = (cells: readonly (readonly string[])[], spans: readonly Span[]): string[] =>
    Array.from({ length: Math.max(...cells.map(({ length }) => length)) }, (_, line) =>
      cells
        .map((cell, actor) => signOf(spans[actor]) + padded(cell[line] ?? '', each - 1))
        .join(''),
    )
  const labels = columns.map(({ name, label }) => wrapped(`${name}  ${label}`, each - 5))
  return {
    head: beside(
      labels.map((lines) => [...lines, '-'.repeat(each - 5)].map((line) => `  ${line}`)),
      [],
    ),
    linesOf: (row) =>
      beside(
        columns.map((_, actor) => (actor === row.actor ? cellOf(row, '', each - 3) : [])),
        row.spans,
      ),
  }
}

function narrow({ columns }: Report, width: number): Layout {
  const indentOf = (actor: number): string => ' '.repeat(Math.min(2 * actor, width >> 2))
  return {
    head: columns.flatMap(({ name, label }) => wrapped(`${name}  ${label}`, width)),
    linesOf: (row) => {
      const start = row.spans.map(signOf).join('') + indentOf(row.actor)
      const name = `${columns[row.actor]?.name} `
      return cellOf(row, name, width - start.length).map((line) => start + line)
    },
  }
}

/** A step with its reply, which follows on the same line if it fits. */
function cellOf(row: Row, name: string, width: number): string[] {
  const start = `${row.type !== 'fold' && row.isMarked ? signs.marked : ' '} ${name}`
  const room = width - start.length
  const lines = wrapped(textOf(row), room)
  if (row.type === 'statement') {
    const [last = '', reply] = [
      lines.at(-1),
      `-> ${row.isMarked ? row.reply : abridged(row.reply)}`,
    ]
    if (widthOf(`${last}  ${reply}`) <= room) lines.splice(-1, 1, `${last}  ${reply}`)
    else lines.push(...wrapped(reply, room))
    for (const note of [row.serial, ...row.source])
      if (note !== '') lines.push(...wrapped(note, room))
  }
  return lines.map((line, index) => (index === 0 ? start : ' '.repeat(start.length)) + line)
}

function textOf(row: Row): string {
  const { type, text } = row
  if (type === 'fold') return `(${text})`
  // The assignment that matters can be anywhere.
  if (row.isMarked && /^update /i.test(text)) return text
  return type === 'event' ? `[${abridged(text)}]` : abridged(text)
}

/** An ORM lists every column first, so the end of a long statement says more than its middle. */
function abridged(text: string): string {
  const characters = Array.from(text)
  if (characters.length <= statementLengthMax) return text
  const third = statementLengthMax / 3
  return `${characters.slice(0, third).join('')} ... ${characters.slice(-2 * third).join('')}`
}

function numberOf(row: Row): string {
  return row.type === 'fold' ? row.numbers : `${row.number}`
}

function signOf(span: Span): string {
  return span === undefined ? ' ' : signs[span]
}
