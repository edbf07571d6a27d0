import type { NodeId } from '@lockstep/process'
import { createMemo, createSignal, For, type JSX } from 'solid-js'
import { useApp } from '../app/context.ts'
import { texts } from '../texts.ts'
import { describeClient, nodeLabelOf } from './describe.ts'
import { appearanceAt, type NodeAppearance } from './appearance.ts'
import type { Layout } from './geometry.ts'

/** A node or client in the cluster view. */
export interface Actor {
  readonly kind: 'node' | 'client'
  readonly id: NodeId
}

const clientRadius = 14

/**
 * All participants as buttons on top of their pictures, for keyboards, screen readers and tests. Up
 * and Down move between them, Enter selects one, and the menu key opens its actions.
 */
export function AccessibleOverlay(props: {
  layout: Layout
  act: (actor: Actor, x: number, y: number) => void
}): JSX.Element {
  const [current, setCurrent] = createSignal(0)
  // Actor objects are reused across layouts, so that their buttons are not recreated and keep the focus.
  const actors = createMemo<readonly Actor[]>((before) => {
    const actorOf = (kind: Actor['kind'], id: NodeId): Actor =>
      before.find((one) => one.kind === kind && one.id === id) ?? { kind, id }
    return [
      ...Array.from(props.layout.nodes.keys(), (id) => actorOf('node', id)),
      ...Array.from(props.layout.clients.keys(), (id) => actorOf('client', id)),
    ]
  }, [])
  let list!: HTMLUListElement
  const move = (by: number): void => {
    const next = (current() + by + actors().length) % actors().length
    setCurrent(next)
    list.querySelectorAll<HTMLElement>('button')[next]?.focus()
  }
  return (
    <ul
      class="mirror"
      aria-label={texts.stage.label}
      ref={(element) => {
        list = element
      }}
    >
      <For each={actors()}>
        {(actor, i) => (
          <OverlayButton
            actor={actor}
            layout={props.layout}
            tabbable={i() === current()}
            move={move}
            focused={() => setCurrent(i())}
            act={props.act}
          />
        )}
      </For>
    </ul>
  )
}

function OverlayButton(props: {
  actor: Actor
  layout: Layout
  tabbable: boolean
  move: (by: number) => void
  focused: () => void
  act: (actor: Actor, x: number, y: number) => void
}): JSX.Element {
  const { model } = useApp()
  const { kind, id } = props.actor
  const appearance = createMemo<NodeAppearance | undefined>(() => {
    const run = model.run()
    return run === undefined ? undefined : appearanceAt(run, id, model.player.shown())
  })
  const label = (): string => {
    const seen = appearance()
    if (seen === undefined) return id
    return kind === 'node' ? nodeLabelOf(seen) : describeClient(seen)
  }
  const style = (): JSX.CSSProperties => {
    const { nodes, clients, nodeRadius } = props.layout
    const at = (kind === 'node' ? nodes : clients).get(id) ?? { x: 0, y: 0 }
    const r = kind === 'node' ? nodeRadius + 4 : clientRadius
    return {
      left: `${at.x - r}px`,
      top: `${at.y - r}px`,
      width: `${2 * r}px`,
      height: `${2 * r}px`,
    }
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'ArrowDown') props.move(1)
    else if (event.key === 'ArrowUp') props.move(-1)
    else if (event.key === 'ContextMenu' || (event.key === 'F10' && event.shiftKey)) {
      const { left, bottom } = (event.currentTarget as HTMLElement).getBoundingClientRect()
      props.act(props.actor, left, bottom)
    } else return
    event.preventDefault()
  }
  const isSelected = (): boolean => {
    const selection = model.selection()
    return selection?.kind === kind && selection.id === id
  }
  return (
    <li>
      <button
        type="button"
        data-node={kind === 'node' ? id : undefined}
        data-client={kind === 'client' ? id : undefined}
        data-role={appearance()?.summary?.role ?? ''}
        data-state={appearance()?.status ?? 'down'}
        aria-label={label()}
        aria-pressed={isSelected()}
        tabindex={props.tabbable ? 0 : -1}
        style={style()}
        onFocus={props.focused}
        onKeyDown={onKeyDown}
        onClick={(event) => {
          if (event.detail === 0) model.select(props.actor)
        }}
      />
    </li>
  )
}
