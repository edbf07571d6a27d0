import type { NodeId } from '@lockstep/process'
import { createSignal, For, type JSX, Show } from 'solid-js'
import { act, currentParticipant } from '../app/acting.ts'
import { useApp } from '../app/context.ts'
import { labOf } from '../app/lab.ts'
import type { Model } from '../app/model.ts'
import { Dialog } from '../parts/dialog.tsx'
import { texts } from '../texts.ts'
import { participantName } from '../translate-run.ts'

/** Chooses two sides of the network, and cuts between them. */
export function Partition(): JSX.Element {
  const { model, view } = useApp()
  const nodes = (): readonly NodeId[] => model.run()?.nodesAt(model.player.moment.row) ?? []
  const [left, setLeft] = createSignal<readonly NodeId[]>(smallSide(model, nodes()))
  const right = (): readonly NodeId[] => nodes().filter((id) => !left().includes(id))
  const isReady = (): boolean => left().length > 0 && right().length > 0
  const close = (): void => view.setDialog(undefined)
  const toggle = (id: NodeId): void => {
    setLeft(left().includes(id) ? left().filter((each) => each !== id) : [...left(), id])
  }
  return (
    <Dialog title={texts.partition.title} class="partition" close={close}>
      <p>{texts.partition.text}</p>
      <div class="sides">
        <For each={[texts.partition.left, texts.partition.right]}>
          {(side) => (
            <section aria-label={side}>
              <h3>{side}</h3>
              <For each={side === texts.partition.left ? left() : right()}>
                {(id) => (
                  <button
                    type="button"
                    class="button"
                    aria-label={texts.partition.node(participantName(model.run(), id), side)}
                    onClick={() => toggle(id)}
                  >
                    {participantName(model.run(), id)}
                  </button>
                )}
              </For>
            </section>
          )}
        </For>
      </div>
      <div class="row end">
        <Show when={!isReady()}>
          <span class="meta">{texts.partition.needBoth}</span>
        </Show>
        <button
          type="button"
          class="button primary"
          autofocus
          disabled={!isReady()}
          onClick={() => {
            act(model, { do: 'partition', groups: [left(), right()] })
            close()
          }}
        >
          {texts.partition.apply}
        </button>
      </div>
    </Dialog>
  )
}

/** A minority with the current node, or else with a node that has a role. */
function smallSide(model: Model, nodes: readonly NodeId[]): readonly NodeId[] {
  const run = model.run()
  const { row } = model.player.moment
  const roles = labOf(model)?.roles ?? []
  const holder = nodes.find((id) => roles.includes(run?.summaries.after(id, row)?.role ?? ''))
  const first = currentParticipant(model) ?? holder
  const start = Math.max(0, nodes.indexOf(first ?? ''))
  const count = Math.max(1, Math.floor((nodes.length - 1) / 2))
  return Array.from({ length: count }, (_, i) => nodes[(start + i) % nodes.length] ?? '')
}
