import { warnOfMisspelling } from '@lockstep/process/internal'
import type { Lab } from '../lab/lab.ts'
import { type DesignPlanOptions, planDesigns } from './plan.ts'
import { type DesignPlan, type DesignRow, fillTable, type OnDesignProgress } from './table.ts'
import { measureThroughput, runTrial } from './trial.ts'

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
  warnOfMisspelling(options, ['onProgress'])
  const plan = planDesigns(lab, options)
  const rows = await fillTable(
    plan,
    (scenario, failure) => runTrial(lab, scenario, failure),
    options.onProgress,
    { measure: (scenario) => measureThroughput(lab, scenario) },
  )
  return { ...plan, rows }
}
