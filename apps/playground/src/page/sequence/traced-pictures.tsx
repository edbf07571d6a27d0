import type { StateGraph } from '@lockstep/patterns/lab'
import { createEffect, createSignal, For, type JSX, on, Show } from 'solid-js'
import { useApp } from '../app/context.ts'
import type { TracedRun } from '../run/traced-run.ts'
import { translateCaption, texts } from '../texts.ts'
import { Explorer } from './explorer.tsx'
import { Sequence } from './sequence.tsx'
import { TracedBoxes } from './traced-boxes.tsx'

/** The components' state above their sequence diagram, plus a tab for each explorable state graph. */
export function TracedPictures(props: { run: TracedRun }): JSX.Element {
  const { player } = useApp().model
  const [graph, setGraph] = createSignal<StateGraph>()
  const row = (): number => Math.max(0, player.shown().row)
  // Return to the calls, which the guide and the player refer to.
  createEffect(on([() => props.run, () => player.shown().row], () => setGraph(undefined)))
  return (
    <div class="pictures traced">
      <Show when={props.run.graphs.length > 0}>
        <div class="tabs" role="group" aria-label={texts.pictures.title}>
          <For each={[undefined, ...props.run.graphs]}>
            {(one) => (
              <button type="button" aria-pressed={one === graph()} onClick={() => setGraph(one)}>
                {one === undefined ? texts.sequence.calls : translateCaption(one.title, one.id)}
              </button>
            )}
          </For>
        </div>
      </Show>
      <Show
        when={graph()}
        keyed
        fallback={
          <>
            <TracedBoxes boxes={props.run.boxes[row()] ?? []} before={props.run.boxes[row() - 1]} />
            <Sequence run={props.run} />
          </>
        }
      >
        {(chosen) => <Explorer graph={chosen} />}
      </Show>
    </div>
  )
}
