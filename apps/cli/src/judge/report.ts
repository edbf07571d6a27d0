import { type HistoryFile, type Judgement, type Witness, witnessesOf } from '@lockstep/check/files'
import type { Anomaly } from '@lockstep/check/isolation'
import { table } from '../terminal/output.ts'

interface Heading {
  readonly title: string
  readonly model: string
  readonly json: boolean
}

/** The most operations or edges that are printed for one finding. `--json` has all. */
const shownMax = 20

/** What judges a history, as the subject of a sentence. */
export function checkerName({ model }: { readonly model: string | undefined }): string {
  return model === undefined ? "The lab's checker" : `The model ${model}`
}

/** A verdict with its evidence, as it is printed. */
export function reportOf(file: HistoryFile, judgement: Judgement, heading: Heading): string {
  const { verdict, notes = [], strongest, anomalies } = judgement
  const named = verdict.is === 'violated' ? (verdict.operations ?? []) : []
  const witnesses = witnessesOf(file, anomalies?.flatMap((one) => one.transactions) ?? named)
  if (heading.json) {
    const operations = witnesses.map(({ id, line, client, ending, text }) => ({
      id,
      line,
      client,
      ending,
      text,
    }))
    const { title, model } = heading
    const found = {
      file: title,
      model,
      verdict: verdict.is,
      text: verdict.text,
      notes,
      strongest,
      anomalies,
      operations,
    }
    // A key of a history may be a `bigint`, which JSON cannot hold.
    return JSON.stringify(
      found,
      (_, value: unknown) => (typeof value === 'bigint' ? String(value) : value),
      2,
    )
  }
  const details = anomalies?.flatMap((one) => ['', ...anomalyLines(one, witnesses)]) ?? [
    ...(witnesses.length > 0 ? [''] : []),
    ...witnessLines(witnesses.slice(-shownMax), ''),
  ]
  const lines = [`${verdict.is}  ${verdict.text}.`, ...notes, ...details]
  // A value from a history must not inject terminal escapes.
  return lines.map((line) => line.replaceAll(/\p{Cc}/gu, '\uFFFD')).join('\n')
}

function anomalyLines(
  { name, text, transactions, cycle }: Anomaly,
  all: readonly Witness[],
): string[] {
  const ids = new Set(transactions.slice(0, shownMax))
  const edges = cycle
    .slice(0, shownMax)
    .map((edge) => [`  T${edge.from} → T${edge.to}`, edge.kind, edge.text])
  return [
    `${name}: ${text}.`,
    ...witnessLines(
      all.filter(({ id }) => ids.has(id)),
      'T',
    ),
    ...table(edges),
    ...(cycle.length > shownMax ? [`  and ${cycle.length - shownMax} more edges`] : []),
  ]
}

function witnessLines(witnesses: readonly Witness[], prefix: string): string[] {
  return table(
    witnesses.map(({ id, line, client, ending, text }) => [
      `  ${prefix}${id}`,
      `line ${line}`,
      client,
      ending,
      text,
    ]),
  )
}
