import { createEffect, createSignal, For, type JSX, untrack } from 'solid-js'
import { useApp } from '../app/context.ts'
import { openExperiment } from '../app/scenarios.ts'
import type { Answer } from '../session/session.ts'
import { texts } from '../texts.ts'

type Welcome = Answer<'welcome'>

const liveNodes = 3

/**
 * Three ways to begin: see, break, and run for real. A way that is chosen while the session still
 * loads opens as soon as the session is there.
 */
export function Ways(): JSX.Element {
  const { model, view } = useApp()
  const [chosen, choose] = createSignal<keyof Welcome['ways']>()
  const open = ({ ways, experiments, live }: Welcome, way: keyof Welcome['ways']): void => {
    if (way === 'live') {
      if (!live) return model.notices.tell(texts.home.liveElsewhere)
      view.setFace('workbench')
      void model.goLive({ lab: ways.live, nodes: liveNodes })
      return
    }
    const card = experiments.find(({ id }) => id === ways[way])
    if (card === undefined) return
    view.setFace('lesson')
    void openExperiment(model, card)
  }
  createEffect(() => {
    const welcome = model.welcome()
    const way = chosen()
    if (welcome === undefined || way === undefined) return
    choose(undefined)
    untrack(() => open(welcome, way))
  })
  return (
    <For each={['see', 'break', 'live'] as const}>
      {(way) => (
        <button
          type="button"
          class="button large"
          data-testid={`way-${way}`}
          title={texts.home[way].text}
          onClick={() => choose(way)}
        >
          {texts.home[way].title}
        </button>
      )}
    </For>
  )
}
