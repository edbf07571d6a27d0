import { createEffect, createSignal, For, type JSX, untrack } from 'solid-js'
import { homeAddress } from '../app/address.ts'
import { useApp } from '../app/context.ts'
import type { SessionMessage } from '../session/session.ts'
import { texts } from '../texts.ts'

type Welcome = SessionMessage<'welcome'>

const liveNodes = 3

/**
 * The quick-start buttons: watch, break, and run live. A click while the session loads takes effect once it
 * is ready.
 */
export function QuickStarts(): JSX.Element {
  const { model, view, open } = useApp()
  const [chosen, choose] = createSignal<keyof Welcome['ways']>()
  const begin = ({ ways, live }: Welcome, start: keyof Welcome['ways']): void => {
    if (start === 'live') {
      if (!live) return model.notices.show(texts.home.liveElsewhere)
      view.setScreen('workbench')
      void model.goLive({ lab: ways.live, nodes: liveNodes })
      return
    }
    open({ ...homeAddress, screen: 'lesson', experiment: ways[start] })
  }
  createEffect(() => {
    const welcome = model.welcome()
    const start = chosen()
    if (welcome === undefined || start === undefined) return
    choose(undefined)
    untrack(() => begin(welcome, start))
  })
  return (
    <For each={['see', 'break', 'live'] as const}>
      {(start) => (
        <button
          type="button"
          class="button large"
          data-testid={`way-${start}`}
          title={texts.home[start].text}
          onClick={() => choose(start)}
        >
          {texts.home[start].title}
        </button>
      )}
    </For>
  )
}
