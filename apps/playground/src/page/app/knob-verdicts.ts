import type { Verdict } from '@lockstep/process'
import { type Knob, type Scenario, withKnob } from '@lockstep/sim'
import { type Accessor, createEffect, createSignal, untrack } from 'solid-js'
import { sweepScenariosMax } from '../../session/protocol.ts'
import type { Model } from './model.ts'

/** The verdict for each value of a knob. It is `undefined` until its run has ended. */
export type KnobVerdicts = readonly (Verdict['is'] | undefined)[]

/** The capacity of the verdict cache. */
const knownMax = 1_000

/** Has the session run the scenario with every value of every knob, once the run that is shown is complete. */
export function createKnobVerdicts(
  model: Model,
  knobs: Accessor<readonly Knob[]>,
  scenario: Accessor<Scenario | undefined>,
): (knob: Knob) => KnobVerdicts {
  const [known, setKnown] = createSignal<ReadonlyMap<string, Verdict['is']>>(new Map())
  const variantsOf = (knob: Knob): readonly Scenario[] => {
    const now = scenario()
    return now === undefined ? [] : knob.values.map((_, position) => withKnob(now, knob, position))
  }
  const sweep = async (scenarios: readonly Scenario[]): Promise<void> => {
    // A newer sweep may supersede this one. After a reconnect, the run reopens and retries.
    const response = await model.request({ type: 'sweep', scenarios }).catch(() => undefined)
    if (response?.type !== 'swept') return
    const found = response.verdicts.map((is, i) => [JSON.stringify(scenarios[i]), is] as const)
    setKnown((before) => new Map([...before, ...found].slice(-knownMax)))
  }
  createEffect(() => {
    if (model.recording.judged() === undefined) return
    const missing = knobs()
      .flatMap(variantsOf)
      .filter((one) => !untrack(known).has(JSON.stringify(one)))
    if (missing.length > 0) void sweep(missing.slice(0, sweepScenariosMax))
  })
  return (knob) => variantsOf(knob).map((one) => known().get(JSON.stringify(one)))
}
