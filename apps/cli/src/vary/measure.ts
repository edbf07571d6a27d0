import type { MeasuredVariant, Variant } from '@lockstep/sim/internal'
import type { Runner } from '../runner.ts'
import type { Plan } from './plan.ts'

/** A variant that has run. */
export interface VariantRun extends MeasuredVariant {
  /** For a run that does not hold: the verdict's reason, and the command that repeats the run. */
  readonly failure?: { readonly text: string; readonly replay: string }
}

/** Yields the runs in the order of their variants, whichever ends first. */
export async function* measure(plan: Plan, runner: Runner): AsyncGenerator<VariantRun> {
  const ahead: Promise<VariantRun>[] = []
  for (const variant of plan.variants) {
    const run = runOf(plan, variant, runner)
    // An error is rethrown when its run is yielded.
    run.catch(() => {})
    if (ahead.push(run) === runner.concurrency) yield* ahead.splice(0, 1)
  }
  yield* ahead
}

async function runOf(plan: Plan, variant: Variant, runner: Runner): Promise<VariantRun> {
  const scenario = plan.scenarioOf(variant)
  const { verdict, metrics } = await runner.run({ type: 'figures', scenario })
  const { is, text } = verdict
  return {
    ...variant,
    verdict: is,
    metrics,
    ...(is !== 'holds' && { failure: { text, replay: plan.replayOf(variant) } }),
  }
}
