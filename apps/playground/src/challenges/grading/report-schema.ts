/** Schemas for reports from the sandbox or a file. They are untrusted, so every field and size is validated. */
import { type Fact, traceKinds } from '@lockstep/process'
import * as v from 'valibot'
import type { Recording } from './recording.ts'
import { type Progress, type Report, results, stages } from './report.ts'

const lengthMax = 32 << 20
const rowsMax = 250_000

const listOf = <Item extends v.GenericSchema>(item: Item, most: number) =>
  v.pipe(v.array(item), v.maxLength(most))
const between = (least: number, most: number) =>
  v.pipe(v.number(), v.minValue(least), v.maxValue(most))
const maybe = v.exactOptional

const text = v.pipe(v.string(), v.maxLength(4_000))
const name = v.pipe(v.string(), v.maxLength(200))
const count = v.pipe(between(0, 1_000_000), v.integer())
const index = v.pipe(between(-1, rowsMax), v.integer())
/** Microseconds of a run of up to a day. */
const time = between(0, 86_400e6)
const number = v.number()
const flag = maybe(v.boolean())

const factValue: v.GenericSchema = v.lazy(() => v.union([text, number, factSchema]))
export const factSchema = v.objectWithRest(
  { say: name },
  v.union([listOf(factValue, 200), factValue]),
) as v.GenericSchema<unknown, Fact>
const label = v.union([text, factSchema])
const coloured = { colour: maybe(number), isWrong: flag, unique: maybe(text) }

const verdict = v.variant('is', [
  v.object({ is: v.literal('holds'), text, fact: maybe(factSchema) }),
  v.object({
    is: v.picklist(['violated', 'unknown']),
    by: name,
    text,
    fact: maybe(factSchema),
    step: maybe(count),
    operations: maybe(listOf(count, 10_000)),
  }),
])

const portrait = v.object({
  spans: maybe(
    listOf(
      v.object({ key: text, label, forMs: maybe(number), exclusive: maybe(text), ...coloured }),
      100,
    ),
  ),
  boxes: maybe(
    listOf(
      v.object({
        title: label,
        note: maybe(label),
        isDurable: flag,
        rows: listOf(
          v.object({
            name: label,
            value: maybe(label),
            note: maybe(label),
            depth: maybe(between(0, 64)),
            share: maybe(number),
            ...coloured,
          }),
          200,
        ),
      }),
      20,
    ),
  ),
  bits: maybe(
    listOf(
      v.object({
        value: text,
        note: maybe(label),
        fields: listOf(v.object({ name: label, bits: name, value: label, ...coloured }), 20),
        ...coloured,
      }),
      100,
    ),
  ),
  readings: maybe(listOf(v.object({ name: label, value: number, isClock: flag, ...coloured }), 20)),
  dots: maybe(listOf(v.object({ key: text, value: number, ...coloured }), 200)),
  machine: maybe(label),
  window: maybe(v.object({ from: count, to: count, label })),
  pointers: maybe(listOf(v.object({ node: name, index: count, label }), 200)),
})

const summary = v.object({
  shape: v.picklist(['circle', 'dotted', 'double-ring', 'small-circle', 'square', 'drum']),
  role: text,
  epoch: number,
  colour: maybe(number),
  note: text,
  roleFact: maybe(factSchema),
  noteFact: maybe(factSchema),
  log: maybe(
    v.object({ end: count, synced: count, commit: count, applied: count, compacted: maybe(count) }),
  ),
  votes: maybe(v.object({ granted: listOf(name, 64), needed: between(0, 64) })),
  isJoining: flag,
  timer: maybe(name),
})

const logRow = v.object({
  index: count,
  epoch: number,
  label: maybe(text),
  text,
  short: maybe(label),
  fact: maybe(factSchema),
  labelFact: maybe(factSchema),
  isRoutine: flag,
})
const change = v.object({
  row: index,
  node: name,
  summary,
  log: maybe(v.object({ from: count, rows: listOf(logRow, 100) })),
  portrait: maybe(portrait),
})

const glyph = v.object({
  shape: v.picklist(['triangle', 'square', 'dot', 'diamond', 'chevron', 'disc']),
  epoch: v.optional(number),
  label: maybe(label),
  isQuiet: flag,
})

const chunkMax = 10_000
const rows = v.pipe(
  v.object({
    from: count,
    at: listOf(time, chunkMax),
    step: listOf(count, chunkMax),
    kind: listOf(v.picklist(traceKinds), chunkMax),
    node: listOf(index, chunkMax),
    peer: listOf(index, chunkMax),
    cause: listOf(index, chunkMax),
    name: listOf(index, chunkMax),
    value: listOf(number, chunkMax),
    ids: listOf(name, 600),
    names: listOf(text, chunkMax),
    glyphs: listOf(v.tuple([index, glyph]), chunkMax),
    sentences: listOf(v.tuple([index, text, v.optional(factSchema)]), chunkMax),
  }),
  // The page follows causes backwards, so they must not form a cycle.
  v.check(({ from, cause }) => cause.every((row, at) => row < from + at)),
)

const sentences = v.record(name, text)
export const recordingSchema = v.pipe(
  v.object({
    lab: name,
    epoch: name,
    seed: number,
    nodes: listOf(name, 104),
    clients: listOf(name, 520),
    speech: v.object({
      names: listOf(v.tuple([name, label]), 600),
      sentences: v.object({ en: sentences, zh: sentences }),
    }),
    rows: listOf(rows, 100),
    changes: listOf(change, rowsMax),
    operations: listOf(
      v.object({
        id: count,
        client: name,
        text,
        asked: text,
        label: maybe(label),
        askedLabel: maybe(label),
        invokedAt: time,
        endedAt: v.optional(time),
        outcome: v.picklist(['invoke', 'ok', 'fail', 'info']),
      }),
      100_000,
    ),
    verdicts: listOf(verdict, 64),
    steps: count,
    told: listOf(
      v.tuple([index, v.object({ text, facts: maybe(listOf(factSchema, 20)) })]),
      rowsMax,
    ),
    cast: maybe(listOf(name, 64)),
    windowMs: maybe(v.tuple([time, time])),
  }),
  v.check(({ rows: chunks }) =>
    chunks.every(
      ({ from }, at) => from === (chunks[at - 1]?.from ?? 0) + (chunks[at - 1]?.at.length ?? 0),
    ),
  ),
)

export const reportSchema = v.object({
  result: v.picklist(results),
  tried: v.object({
    scenarios: count,
    inputs: count,
    states: maybe(count),
    seeds: count,
    firstSeed: number,
  }),
  goal: maybe(name),
  note: maybe(v.object({ fact: factSchema, line: maybe(count), step: maybe(count) })),
  why: maybe(v.object({ en: text, zh: maybe(text) })),
  verdict: maybe(verdict),
  isFoundBySearch: flag,
  found: maybe(v.object({ seed: number, steps: count })),
  recording: maybe(v.unknown()),
  output: listOf(text, 200),
})

const message = v.union([
  v.object({
    progress: v.object({ stage: v.picklist(stages), done: count, of: between(0, 10_000) }),
  }),
  v.object({
    report: reportSchema,
  }),
])

/** A message from the grader. `isPictureLost` means that its recording was malformed. */
export type GraderMessage =
  | { readonly progress: Progress }
  | { readonly report: Report; readonly isPictureLost?: boolean }

/** Parses and validates a JSON message. Returns `undefined` if it is invalid. */
export function readGraderMessage(data: unknown): GraderMessage | undefined {
  if (typeof data !== 'string' || data.length > lengthMax) return undefined
  try {
    const read = v.parse(message, JSON.parse(data), { abortEarly: true })
    if ('progress' in read) return read
    const { recording: given, ...report } = read.report
    const played = v.safeParse(recordingSchema, given, { abortEarly: true })
    return played.success
      ? { report: { ...report, recording: played.output as Recording } }
      : { report, isPictureLost: given !== undefined }
  } catch {
    // Invalid JSON, a schema violation, or a stack overflow.
    return undefined
  }
}
