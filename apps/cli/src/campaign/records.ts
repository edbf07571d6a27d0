/** The schemas of the data that a campaign stores and sends. */
import { Hash, type Lab, run, type Scenario } from '@lockstep/sim'
import * as v from 'valibot'
import { causesMax, type Example, type RangeReport, type Task } from '../swarm-task.ts'
import { textLengthMax } from '../violation.ts'

/** A name is a part of file names and of keys in Redis. */
export const namePattern = /^\w[\w-]{0,63}$/
export const rangeRunsMax = 100_000
const marksMax = 10_000
const faultKindsMax = 100

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0))
const rangeRuns = v.pipe(count, v.minValue(1), v.maxValue(rangeRunsMax))
const text = v.pipe(v.string(), v.maxLength(textLengthMax))
const link = v.pipe(v.string(), v.maxLength(1 << 20), v.regex(/^[\w.-]+$/))
const id = v.pipe(v.string(), v.uuid())

const example = { text, zh: v.optional(text), link }

const failure = v.strictObject({
  by: text,
  cause: text,
  code: v.optional(text),
  ...example,
  firstSeed: count,
  count,
  isShrunk: v.boolean(),
})

const faultCounts = v.strictObject({
  runs: count,
  kinds: v.pipe(
    v.record(text, v.strictObject({ injected: count, skipped: count, runsWithoutTarget: count })),
    v.maxEntries(faultKindsMax),
  ),
  runsWithoutLiveness: count,
})

const findings = {
  report: v.pipe(
    v.strictObject({
      runs: count,
      steps: count,
      rows: count,
      operations: count,
      messages: count,
      marks: v.pipe(v.record(text, count), v.maxEntries(marksMax)),
      faults: v.optional(faultCounts),
      violation: v.optional(v.unknown()),
      unknown: v.optional(v.strictObject({ runs: count, text: v.string() })),
    }),
    // `failures` already covers the first violation.
    v.transform((report) => ({ ...report, violation: undefined, unknown: report.unknown })),
  ),
  failures: v.pipe(v.array(failure), v.maxLength(causesMax + 1)),
}

/** Everything that decides the results of a campaign. */
const plan = v.strictObject({
  lab: text,
  flaws: v.array(text),
  /** The scenario. */
  link,
  fingerprint: text,
  firstSeed: count,
  runs: count,
  rangeRuns,
  guided: v.boolean(),
})
export type Plan = v.InferOutput<typeof plan>

/** A stored campaign. Its findings are those of exactly the first `report.runs` seeds. */
export interface Campaign extends RangeReport {
  readonly v: 1
  readonly name: string
  /** Distinguishes this campaign from an earlier one of the same name. */
  readonly id: string
  readonly plan: Plan
  readonly state: 'running' | 'stopped' | 'failed' | 'done'
  readonly elapsedMs: number
  /** Milliseconds since 1970. */
  readonly savedAt: number
}

export const campaignSchema: v.GenericSchema<unknown, Campaign> = v.strictObject({
  v: v.literal(1),
  name: v.pipe(v.string(), v.regex(namePattern)),
  id,
  plan,
  state: v.picklist(['running', 'stopped', 'failed', 'done']),
  elapsedMs: count,
  savedAt: count,
  ...findings,
})

/** The campaign announcement that workers read from Redis. */
export const noticeSchema = v.strictObject({
  id,
  plan,
  hasEnded: v.boolean(),
  /** It ended with an error, before its last run. */
  hasFailed: v.optional(v.literal(true)),
})
export type Notice = v.InferOutput<typeof noticeSchema>

export const taskSchema: v.GenericSchema<unknown, Task> = v.variant('type', [
  v.strictObject({
    type: v.literal('range'),
    firstSeed: count,
    runs: rangeRuns,
    guided: v.boolean(),
    goesOn: v.boolean(),
  }),
  v.strictObject({ type: v.literal('shrink'), link, cause: text }),
])
export const rangeSchema: v.GenericSchema<unknown, RangeReport> = v.strictObject(findings)
export const shrunkSchema: v.GenericSchema<unknown, Example | null> = v.nullable(
  v.strictObject(example),
)

/** Validates untrusted data. Throws an `Error` that begins with `what` and names the field. */
export function read<Value>(
  schema: v.GenericSchema<unknown, Value>,
  data: unknown,
  what: string,
): Value {
  const result = v.safeParse(schema, data, { abortEarly: true })
  if (result.success) return result.output
  const [issue] = result.issues
  const location = v.getDotPath(issue) ?? 'its start'
  throw new Error(
    `${what} is damaged or of another version, at ${location}: ${issue.message.slice(0, 200)}`,
  )
}

/** Like `read`, for a JSON string. */
export function readJson<Value>(
  schema: v.GenericSchema<unknown, Value>,
  json: unknown,
  what: string,
): Value {
  return read(v.pipe(v.string(), v.trim(), v.parseJson(), schema), json, what)
}

/** A hash of a few runs, which detects most differences between two versions of a lab. */
export async function fingerprintOf(lab: Lab, scenario: Scenario): Promise<string> {
  const hash = new Hash()
  for (const seed of [0, 1, 2]) {
    const one = await run(lab, { ...scenario, seed }, { keeping: { rows: 'none', hash: 'data' } })
    hash.text(`${one.traceHash} ${one.verdict.is}`)
  }
  return hash.digest()
}
