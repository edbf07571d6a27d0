import type { Flaw } from '@lockstep/sim'
import type { LabCard } from '../../session/protocol.ts'
import type { Model } from './model.ts'

/** The session's description of the lab whose run is shown. */
export function labOf(model: Model): LabCard | undefined {
  const lab = model.run()?.header.scenario.lab
  const live = model.live.session()?.latest('attached')?.lab
  return live ?? model.catalogue()?.labs.find(({ name }) => name === lab)
}

/** The rules that the run breaks on purpose. */
export function flawsOf(model: Model): readonly Flaw[] {
  const names = model.run()?.header.scenario.flaws ?? []
  return (labOf(model)?.flaws ?? []).filter(({ name }) => names.includes(name))
}
