import type { Figures } from './figures.ts'

/** A cell of a table. `null` is a figure that the run does not have. */
export type Cell = string | number | null

/** The single numbers among a run's figures, by their paths, such as `operations.put.p50Ms`. */
export function metricsOf(figures: Figures): Readonly<Record<string, number | null>> {
  const { answersPerSecond, total, operations, longestOutage, leaderChanges } = figures
  const { messages, syncs } = figures
  const below = (path: string, values: object): [string, number | null][] =>
    Object.entries(values).map(([name, value]) => [`${path}.${name}`, value as number | null])
  return Object.fromEntries([
    ['answersPerSecond', answersPerSecond],
    ...below('total', total),
    ['lateAnswers', figures.lateAnswers],
    ...Object.entries(operations).flatMap(([name, one]) => below(`operations.${name}`, one)),
    ['longestOutage.ms', longestOutage?.ms ?? null],
    ...(leaderChanges === null ? [] : [['leaderChanges', leaderChanges] as const]),
    ['messages.perOperation', messages.perOperation],
    ['syncs.perOperation', syncs.perOperation],
    ...Object.entries(messages.types).map(
      ([type, { perOperation }]) => [`messages.types.${type}.perOperation`, perOperation] as const,
    ),
  ])
}

/** Records as CSV (RFC 4180), with a column for every key that one of them has. */
export function csvOf(records: readonly Readonly<Record<string, Cell>>[]): string {
  const columns = [...new Set(records.flatMap((record) => Object.keys(record)))]
  const lines = [columns, ...records.map((record) => columns.map((name) => record[name] ?? null))]
  return lines.map((cells) => `${cells.map(quoted).join(',')}\r\n`).join('')
}

function quoted(cell: Cell): string {
  if (typeof cell !== 'string') return String(cell ?? '')
  // Prevents CSV injection: a spreadsheet evaluates a cell that starts like a formula.
  const text = /^[=+\-@\t\r]/.test(cell) ? `'${cell}` : cell
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}
