import { createSignal, type JSX, onCleanup, onMount, Show } from 'solid-js'
import { setCurrentParticipant } from '../app/acting.ts'
import { playsRecordings } from '../app/address.ts'
import { useApp } from '../app/context.ts'
import { texts } from '../texts.ts'
import type { Anchor } from './beside.ts'
import { controls, loadControls } from './load-controls.ts'

/** Offers the actions of any participant that is clicked within an element, whichever picture has drawn it. */
export function ParticipantClicks(props: { within: () => HTMLElement }): JSX.Element {
  const { model, view } = useApp()
  const [anchor, setAnchor] = createSignal<Anchor>()
  const onFocus = (event: Event): void => {
    const focused = anchorOf(event)
    if (focused !== undefined) setCurrentParticipant(model, focused.id)
  }
  const onClick = (event: Event): void => {
    const clicked = anchorOf(event)
    if (clicked === undefined) return
    event.preventDefault()
    const { id } = clicked
    setCurrentParticipant(model, id)
    // A lesson marks a selected leader's progress in the logs. In the Lab a selection opens the inspector.
    if (view.screen() !== 'lab' && !model.run()?.isClient(id)) model.select({ kind: 'node', id })
    if (playsRecordings(view.screen())) return
    setAnchor(clicked)
    void loadControls().then(() => controls() ?? model.notices.show(texts.notDownloaded, 'error'))
  }
  onMount(() => {
    const listeners = new AbortController()
    const { signal } = listeners
    props.within().addEventListener('focusin', onFocus, { signal })
    for (const type of ['click', 'contextmenu'])
      props.within().addEventListener(type, onClick, { signal })
    onCleanup(() => listeners.abort())
  })
  return (
    <Show when={controls()} keyed>
      {({ Popover }) => (
        <Show when={anchor()} keyed>
          {(shown) => <Popover anchor={shown} close={() => setAnchor(undefined)} />}
        </Show>
      )}
    </Show>
  )
}

function anchorOf({ target }: Event): Anchor | undefined {
  const element = target instanceof Element && target.closest('[data-participant]')
  if (!(element instanceof HTMLElement)) return undefined
  return { id: element.dataset['participant'] ?? '', element }
}
