import { createSignal, For, type JSX, onCleanup, onMount, Show, untrack } from 'solid-js'
import { Portal } from 'solid-js/web'
import { act, mayAct } from '../app/acting.ts'
import { type MainAction, mainActions } from '../app/actions.ts'
import { useApp } from '../app/context.ts'
import { changeRow } from '../app/members.ts'
import { Menu, type MenuItem, onMenuKey, type PositionedMenu } from '../parts/menu.tsx'
import { participantName } from '../translate-run.ts'
import { type Anchor, beside, type Placement } from './beside.ts'
import { moreItems } from './more-items.ts'
import { stageTexts } from './texts.ts'

/** The actions on a participant. They stay as they were at the click, so that no item changes under the pointer. */
export function Popover(props: { anchor: Anchor; close: () => void }): JSX.Element {
  const app = useApp()
  const { model } = app
  const { id, element } = props.anchor
  const run = untrack(model.run)
  if (run === undefined) return undefined
  const label = participantName(run, id)
  const actions = mayAct(model) ? mainActions(run, id, changeRow(model, run)) : []
  const [menu, setMenu] = createSignal<PositionedMenu>()
  const showMore = (event: MouseEvent & { readonly currentTarget: HTMLElement }): void => {
    const { left: x, top: y } = event.currentTarget.getBoundingClientRect()
    const open = (items: readonly MenuItem[]): void => {
      // A menu gives the focus back to where it was.
      element.focus({ preventScroll: true })
      setMenu({ x, y, label, items, openedBy: event })
    }
    open(moreItems(app, run, id, open))
  }
  const closeMenu = (shown: PositionedMenu): void =>
    // The chosen item runs after this, and may open the next menu.
    queueMicrotask(() => menu() === shown && props.close())
  return (
    <Show
      when={menu()}
      keyed
      fallback={<Row {...props} label={label} actions={actions} showMore={showMore} />}
    >
      {(shown) => <Menu at={shown} close={() => closeMenu(shown)} />}
    </Show>
  )
}

function Row(props: {
  anchor: Anchor
  label: string
  actions: readonly MainAction[]
  showMore: (event: MouseEvent & { readonly currentTarget: HTMLElement }) => void
  close: () => void
}): JSX.Element {
  const { model } = useApp()
  const { element } = props.anchor
  const [place, setPlace] = createSignal<Placement & { readonly tipPx: number }>()
  let row!: HTMLDivElement
  const close = (): void => {
    props.close()
    element.focus({ preventScroll: true })
  }
  const choose = ({ faults }: MainAction): void => {
    close()
    act(model, ...faults)
  }
  const onKeyDown: JSX.EventHandler<HTMLElement, KeyboardEvent> = (event) => {
    const [first] = props.actions
    if (event.key === 'x' && !event.ctrlKey && !event.metaKey && first) choose(first)
    onMenuKey(event, close)
  }
  onMount(() => {
    const anchor = element.getBoundingClientRect()
    const area = { x: 0, y: 0, width: innerWidth, height: innerHeight }
    const found = beside(anchor, row.getBoundingClientRect(), area)
    setPlace({ ...found, tipPx: anchor.x + anchor.width / 2 - found.x })
    row.querySelector('button')?.focus({ preventScroll: true })
    onCleanup(onDismiss(row, props.close))
  })
  return (
    <Portal>
      <div
        class="popover"
        role="menu"
        tabindex="-1"
        aria-label={props.label}
        aria-orientation="horizontal"
        data-side={place()?.side}
        style={{
          left: `${place()?.x ?? 0}px`,
          top: `${place()?.y ?? 0}px`,
          '--tip': `${place()?.tipPx ?? 0}px`,
        }}
        ref={(created) => {
          row = created
        }}
        onKeyDown={onKeyDown}
      >
        <For each={props.actions}>
          {(action) => (
            <Item aria-label={action.title} onClick={() => choose(action)}>
              {stageTexts.verbs[action.verb]}
            </Item>
          )}
        </For>
        <Item aria-haspopup="menu" onClick={props.showMore}>
          {stageTexts.more}
        </Item>
      </div>
    </Portal>
  )
}

function Item(props: JSX.ButtonHTMLAttributes<HTMLButtonElement>): JSX.Element {
  return <button type="button" role="menuitem" tabindex="-1" {...props} />
}

/** Calls `dismiss` when the user turns to something else. The returned function stops that. */
function onDismiss(popover: HTMLElement, dismiss: () => void): () => void {
  const listeners = new AbortController()
  const listener = ({ target }: Event): void => {
    if (!(target instanceof Node && popover.contains(target))) dismiss()
  }
  for (const type of ['pointerdown', 'wheel', 'resize', 'popstate'])
    addEventListener(type, listener, { signal: listeners.signal, capture: true, passive: true })
  return () => listeners.abort()
}
