import { type Verdict, worded } from '@lockstep/process'
import { withoutAbsentees } from '../experiment/placement.ts'
import type { ExecutionOptions } from '../execution.ts'
import { faultSpansIn, skippedFaultsIn } from '../figures/fault-spans.ts'
import { operationFigures, samplesOf, withWarmUp } from '../figures/samples.ts'
import type { Lab } from '../lab/lab.ts'
import { run } from '../run.ts'
import type { Scenario } from '../scenario.ts'
import { failureNamed, faultsOf } from '../experiment/failures.ts'
import { isProfile } from '../write-out.ts'
import { type DesignPlanOptions, planDesigns } from './plan.ts'
import {
  type DesignPlan,
  type DesignRow,
  fillTable,
  type OnDesignProgress,
  type Trial,
} from './table.ts'

const fact = worded(
  'sim.failure-missed',
  'The failure found nothing to hit, so this run does not test it',
)
const missed: Verdict = { is: 'unknown', by: 'failure', text: fact.text, fact }

/** The options of `compareDesigns`. */
export interface CompareDesignsOptions extends DesignPlanOptions {
  readonly onProgress?: OnDesignProgress
}

/** A complete table of designs, with a row for each. */
export interface DesignTable extends DesignPlan {
  readonly rows: readonly DesignRow[]
}

/**
 * Runs every meaningful combination of some parts of a lab under each of its named failures. Rejects with a
 * `ScenarioError` for a lab without parts or failures, an unknown part, or too many combinations or seeds.
 */
export async function compareDesigns(
  lab: Lab,
  options: CompareDesignsOptions = {},
): Promise<DesignTable> {
  const plan = planDesigns(lab, options)
  const rows = await fillTable(
    plan,
    (scenario, failure) => runTrial(lab, scenario, failure),
    options.onProgress,
  )
  return { ...plan, rows }
}

/** Runs a scenario under a named failure; `undefined` if that has nothing to hit. */
export async function runTrial(
  lab: Lab,
  given: Scenario,
  failure: string,
  options: ExecutionOptions = {},
): Promise<Trial | undefined> {
  const faults = faultsOf(lab, given, failureNamed(lab, failure))
  if (faults === undefined) return undefined
  const scenario = withoutAbsentees(lab, { ...given, faults })
  const result = await run(lab, scenario, { keeping: { rows: 'none', hash: 'none' }, ...options })
  // A run in which the failure hit nobody says nothing about it.
  const hasMissed =
    !isProfile(faults) &&
    faults.length > 0 &&
    result.faults?.every((one) => !one.hasEffect) === true
  const verdict = hasMissed && result.verdict.is === 'holds' ? missed : result.verdict
  const skippedFaults = isProfile(faults) ? 0 : skippedFaultsIn(result).length
  const total = operationFigures(
    withWarmUp(samplesOf(lab, result), faultSpansIn(result), 1000 * scenario.healMs),
  )
  return { scenario, verdict, total, skippedFaults }
}
