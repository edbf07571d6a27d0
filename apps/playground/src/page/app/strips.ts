import type { Verdict } from '@lockstep/process'
import { type Knob, type Scenario, withKnob } from '@lockstep/sim'
import { type Accessor, createEffect, createSignal, untrack } from 'solid-js'
import { sweptMax } from '../../session/protocol.ts'
import type { Model } from './model.ts'

/** The verdict for each value of a knob. It is `undefined` until its run has ended. */
export type Strip = readonly (Verdict['is'] | undefined)[]

/** Verdicts that are remembered while the reader turns knobs. */
const knownMax = 1_000

/** Has the session run the scenario with every value of every knob, once the run that is shown is complete. */
export function createStrips(
  model: Model,
  knobs: Accessor<readonly Knob[]>,
  scenario: Accessor<Scenario | undefined>,
): (knob: Knob) => Strip {
  const [known, setKnown] = createSignal<ReadonlyMap<string, Verdict['is']>>(new Map())
  const variantsOf = (knob: Knob): readonly Scenario[] => {
    const now = scenario()
    return now === undefined ? [] : knob.values.map((_, position) => withKnob(now, knob, position))
  }
  const sweep = async (scenarios: readonly Scenario[]): Promise<void> => {
    // A newer sweep may overtake this one. After a lost connection the run opens again, and asks again.
    const answer = await model.ask({ type: 'sweep', scenarios }).catch(() => undefined)
    if (answer?.type !== 'swept') return
    const found = answer.verdicts.map((is, i) => [JSON.stringify(scenarios[i]), is] as const)
    setKnown((before) => new Map([...before, ...found].slice(-knownMax)))
  }
  createEffect(() => {
    if (model.recording.judged() === undefined) return
    const missing = knobs()
      .flatMap(variantsOf)
      .filter((one) => !untrack(known).has(JSON.stringify(one)))
    if (missing.length > 0) void sweep(missing.slice(0, sweptMax))
  })
  return (knob) => variantsOf(knob).map((one) => known().get(JSON.stringify(one)))
}
