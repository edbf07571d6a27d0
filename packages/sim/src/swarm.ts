import type { Verdict } from '@lockstep/process'
import { warnOfMisspelling } from '@lockstep/process/internal'
import type { ExecutionOptions, Run } from './execution.ts'
import { countFaults, type FaultCounts, mergeFaultCounts } from './faults/counts.ts'
import { hasNoSuccess } from './figures/samples.ts'
import { Guidance } from './guidance.ts'
import type { Lab } from './lab/lab.ts'
import { run } from './run.ts'
import type { FaultKind, Scenario } from './scenario.ts'
import { hasTargetByKind } from './swarm-profile.ts'
import { isProfile, targetsIn } from './write-out.ts'

/** The options of a swarm, which runs one scenario under many seeds. */
export interface SwarmOptions<Config = object, Op = unknown> extends ExecutionOptions {
  readonly firstSeed: number
  readonly runs: number
  /**
   * Varies the settings of runs that reached rare marks. A run then depends on all runs from `firstSeed`
   * on, and only its scenario replays it.
   */
  readonly guided?: boolean
  /** Called with each failing run and its checker's name. If set, the swarm continues after a violation. */
  readonly onViolation?: (run: Run<Config, Op>, by: string) => void
  /** Called after every run; returning `false` ends the swarm early. */
  readonly onRun?: (sofar: SwarmReport) => boolean | undefined
}

/** The aggregated results of a swarm. */
export interface SwarmReport {
  readonly runs: number
  readonly steps: number
  readonly rows: number
  readonly operations: number
  readonly messages: number
  /** How often each mark was reached, over all runs. */
  readonly marks: Readonly<Record<string, number>>
  /** Which faults were injected, and which were skipped. Reports of earlier releases lack this. */
  readonly faults?: FaultCounts | undefined
  /** The runs in which clients asked and no operation succeeded, if there are any. They test little. */
  readonly runsWithoutSuccess?: number | undefined
  /** The first violation, by seed. */
  readonly violation: { readonly seed: number; readonly verdict: Verdict } | undefined
  /** Runs that ended unknown, with the first reason. */
  readonly unknown: { readonly runs: number; readonly text: string } | undefined
}

/** The report of no runs. @internal */
export const emptySwarm: SwarmReport = {
  runs: 0,
  steps: 0,
  rows: 0,
  operations: 0,
  messages: 0,
  marks: {},
  violation: undefined,
  unknown: undefined,
}

/**
 * The lab's default scenario with these flaws, adjusted to expose them. `more` names kinds of faults that the
 * scenario leaves out. Each gets a fifth of the existing kinds' total weight.
 */
export function swarmScenario<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  flaws: readonly string[],
  more: readonly FaultKind[] = [],
): Scenario<Config, Op> {
  const overrides = lab.flaws.filter(({ name }) => flaws.includes(name)).map(({ where }) => where)
  const broken = flaws.length === 0 ? {} : { flaws }
  const scenario = Object.assign({}, lab.scenario, ...overrides, broken) as Scenario<Config, Op>
  if (more.length === 0 || !isProfile(scenario.faults)) return scenario
  const { kinds } = scenario.faults
  const weight = Object.values(kinds).reduce((sum, one) => sum + one, 0) / 5
  const added = Object.fromEntries(more.map((kind) => [kind, weight]))
  return { ...scenario, faults: { ...scenario.faults, kinds: { ...kinds, ...added } } }
}

/** Runs one scenario under consecutive seeds, and stops at the first violation. */
export async function swarm<Config, Op, Value>(
  lab: Lab<Config, Op, Value>,
  scenario: Scenario<Config, Op>,
  given: SwarmOptions<Config, Op>,
): Promise<SwarmReport> {
  warnOfMisspelling(given, ['firstSeed', 'runs', 'guided', 'onViolation', 'onRun'])
  const { firstSeed, runs, guided = false, onViolation, onRun, ...options } = given
  let report = emptySwarm
  const guidance = guided ? new Guidance(lab, scenario) : undefined
  for (let seed = firstSeed; seed < firstSeed + runs; seed++) {
    const variant = guidance?.variant(seed)
    const one = await run(lab, variant?.scenario ?? { ...scenario, seed }, {
      keeping: { rows: 'none', hash: 'none' },
      ...options,
    })
    const hasTarget = isProfile(scenario.faults)
      ? hasTargetByKind(scenario.faults, targetsIn(lab, one.scenario))
      : new Map<string, boolean>()
    report = mergeSwarms(report, {
      runs: 1,
      steps: one.steps,
      rows: one.trace.length,
      operations: one.operations,
      messages: one.messages,
      marks: Object.fromEntries(one.marks),
      faults: countFaults(one, hasTarget),
      runsWithoutSuccess: Number(hasNoSuccess(lab, one.history)),
      violation: one.verdict.is === 'violated' ? { seed, verdict: one.verdict } : undefined,
      unknown: one.verdict.is === 'unknown' ? { runs: 1, text: one.verdict.text } : undefined,
    })
    if (one.verdict.is !== 'violated') variant?.reached(one.marks)
    else if (onViolation === undefined) break
    else onViolation(one, one.verdict.by)
    if (onRun?.(report) === false) break
  }
  return report
}

/** Merges two reports, given in any order. */
export function mergeSwarms(a: SwarmReport, b: SwarmReport): SwarmReport {
  const marks = { ...a.marks }
  for (const [name, count] of Object.entries(b.marks)) marks[name] = (marks[name] ?? 0) + count
  const runsWithoutSuccess = (a.runsWithoutSuccess ?? 0) + (b.runsWithoutSuccess ?? 0)
  return {
    runs: a.runs + b.runs,
    steps: a.steps + b.steps,
    rows: a.rows + b.rows,
    operations: a.operations + b.operations,
    messages: a.messages + b.messages,
    marks,
    faults: mergeFaultCounts(a.faults, b.faults),
    ...(runsWithoutSuccess > 0 && { runsWithoutSuccess }),
    violation: earlier(a.violation, b.violation),
    unknown:
      a.unknown === undefined || b.unknown === undefined
        ? (a.unknown ?? b.unknown)
        : { runs: a.unknown.runs + b.unknown.runs, text: a.unknown.text },
  }
}

function earlier(
  a: SwarmReport['violation'],
  b: SwarmReport['violation'],
): SwarmReport['violation'] {
  if (a === undefined || b === undefined) return a ?? b
  return a.seed <= b.seed ? a : b
}

/** The verdict on a whole swarm. */
export function swarmVerdict(report: SwarmReport): Verdict {
  const { violation, unknown, runs, operations, steps } = report
  if (violation !== undefined) return violation.verdict
  if (runs === 0) return { is: 'unknown', by: 'swarm', text: 'There is nothing to judge yet.' }
  if (unknown !== undefined) {
    return { is: 'unknown', by: 'swarm', text: `${unknown.runs} of ${runs} runs: ${unknown.text}` }
  }
  const held = `Held in ${runs} runs: ${operations} operations, ${steps} steps`
  const isVacuous = report.runsWithoutSuccess === runs
  return { is: 'holds', text: isVacuous ? `${held}. No operation succeeded` : held }
}
