/** What the user does to the participants of a run. */
import type { Fault, NodeId } from '@lockstep/process'
import { createSignal } from 'solid-js'
import type { Model } from './model.ts'

const [hasActed, setActed] = createSignal(false)
const lastFocused = new WeakMap<Model, NodeId>()

/** Whether the user has injected a fault since the page was loaded. */
export { hasActed }

/** A saved run cannot be changed, and a viewer may only watch. */
export function mayAct(model: Model): boolean {
  const session = model.live.session()
  return session?.file === undefined && session?.latest('attached')?.right !== 'watch'
}

export function act(model: Model, ...faults: readonly Fault[]): void {
  setActed(true)
  void model.fault(...faults)
}

export function setCurrentParticipant(model: Model, id: NodeId): void {
  lastFocused.set(model, id)
}

/** The participant that was focused or clicked last, or else the one in the inspector. */
export function currentParticipant(model: Model): NodeId | undefined {
  const [run, selection] = [model.run(), model.selection()]
  const selected =
    selection?.kind === 'node' || selection?.kind === 'client' ? selection.id : undefined
  const present = run ? [...run.nodesAt(model.player.moment.row), ...run.header.clients] : []
  return [lastFocused.get(model), selected].find((id) => id !== undefined && present.includes(id))
}
