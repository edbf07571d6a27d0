import { createEffect, createSignal, type JSX, untrack } from 'solid-js'
import type { QuickStarts } from '../../session/protocol.ts'
import { homeAddress } from '../app/address.ts'
import { useApp } from '../app/context.ts'
import type { SessionMessage } from '../session/session.ts'
import { texts } from '../texts.ts'

const liveNodes = 3

/** A button that opens what the session names. A click while the session loads takes effect once it is ready. */
export function QuickStart(props: {
  way: Exclude<keyof QuickStarts, 'shop'>
  children: JSX.Element
}): JSX.Element {
  const { model, view, open } = useApp()
  const [isChosen, setChosen] = createSignal(false)
  const begin = ({ ways, live }: SessionMessage<'welcome'>): void => {
    if (props.way !== 'live')
      return open({ ...homeAddress, screen: 'lesson', experiment: ways[props.way] })
    if (!live) return model.notices.show(texts.home.liveElsewhere)
    view.setScreen('workbench')
    void model.goLive({ lab: ways.live, nodes: liveNodes })
  }
  createEffect(() => {
    const welcome = model.welcome()
    if (welcome === undefined || !isChosen()) return
    setChosen(false)
    untrack(() => begin(welcome))
  })
  return (
    <button type="button" data-testid={`way-${props.way}`} onClick={() => setChosen(true)}>
      {props.children}
    </button>
  )
}
