import { createSignal, Index, type JSX, Show } from 'solid-js'
import { useApp } from '../app/context.ts'
import { Menu, type MenuAt } from '../parts/menu.tsx'
import { menuFor } from '../stage/menu-for.ts'
import type { Standing } from './standing.ts'

/** The name and role of a participant in a picture. A press selects it, and offers what can be done to it. */
export function Participant(props: { standing: Standing; style?: JSX.CSSProperties }): JSX.Element {
  const { model, view, guide } = useApp()
  const [menu, setMenu] = createSignal<MenuAt>()
  const open = (event: MouseEvent & { readonly currentTarget: HTMLElement }): void => {
    event.preventDefault()
    const { id } = props.standing
    const kind = model.run()?.isClient(id) === true ? 'client' : 'node'
    if (kind === 'node') model.select({ kind, id })
    const offer = menuFor(model, view, { kind, id })
    const { left, bottom } = event.currentTarget.getBoundingClientRect()
    if (offer !== undefined) setMenu({ ...offer, x: left, y: bottom })
  }
  return (
    <>
      <button
        type="button"
        class="participant"
        classList={{
          pointed: view.face() === 'lesson' && guide.targets().includes(props.standing.id),
        }}
        data-participant={props.standing.id}
        data-life={props.standing.life}
        aria-haspopup="menu"
        style={props.style}
        onClick={open}
        onContextMenu={open}
      >
        <strong>{props.standing.name}</strong>
        <Index each={props.standing.notes}>{(note) => <span>{note()}</span>}</Index>
      </button>
      <Show when={menu()}>{(at) => <Menu at={at()} close={() => setMenu(undefined)} />}</Show>
    </>
  )
}
