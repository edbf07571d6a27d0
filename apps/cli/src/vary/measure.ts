import { execute, figuresOf } from '@lockstep/sim'
import { type MeasuredVariant, metricsOf } from '@lockstep/sim/internal'
import type { Plan } from './plan.ts'

/** A variant that has run. */
export interface VariantRun extends MeasuredVariant {
  /** For a run that does not hold: the verdict's reason, and the command that repeats the run. */
  readonly failure?: { readonly text: string; readonly replay: string }
}

/** Runs the variants in their order. Once the signal aborts, the run in progress is dropped. */
export async function* measure(plan: Plan, signal: AbortSignal): AsyncGenerator<VariantRun> {
  const { lab } = plan
  const options = { keeping: { rows: 'columns', hash: 'none' } } as const
  for (const variant of plan.variants) {
    const execution = execute(lab, plan.scenarioOf(variant), options)
    await execution.advance({ stop: () => signal.aborted })
    if (signal.aborted) return
    const result = execution.finish()
    const { is, text } = result.verdict
    yield {
      ...variant,
      verdict: is,
      metrics: metricsOf(figuresOf(lab, result)),
      ...(is !== 'holds' && { failure: { text, replay: plan.replayOf(variant) } }),
    }
  }
}
