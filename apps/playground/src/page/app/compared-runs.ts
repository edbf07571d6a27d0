import type { Scenario } from '@lockstep/sim'
import type { ExperimentCard, SimulatedCard } from '../../session/protocol.ts'
import type { Model } from './model.ts'
import { titleOf } from './scenarios.ts'
import { texts } from '../texts.ts'

/** A run to compare with the current one. */
export interface ComparedRun {
  readonly title: string
  readonly scenario: Scenario
  readonly card: ExperimentCard
}

const comparedRunsMax = 3

/** The runs to compare with: those that the experiment lists, or the same scenario without flaws. */
export function comparedRunsOf(model: Model): readonly ComparedRun[] {
  const card = model.experiment()
  const scenario = model.run()?.header.scenario
  if (card?.kind !== 'simulated' || scenario === undefined) return []
  const named = (model.catalogue()?.experiments ?? []).filter(
    (one): one is SimulatedCard => one.kind === 'simulated' && card.compare.includes(one.id),
  )
  if (named.length > 0)
    return named
      .slice(0, comparedRunsMax)
      .map((one) => ({ title: titleOf(model, one), scenario: one.scenario, card: one }))
  const { flaws = [], ...rest } = scenario
  if (flaws.length === 0) return []
  return [{ title: texts.compare.kept(flaws), scenario: rest, card }]
}
