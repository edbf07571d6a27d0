import '../styles/ring.css'
import { Index, type JSX, Show } from 'solid-js'
import { mayAct } from '../app/acting.ts'
import { useApp } from '../app/context.ts'
import type { Divider } from './dividers.ts'
import { pathOf } from './geometry.ts'
import { controls } from './load-controls.ts'

/** The dividers of a picture. In the Lab each has its button. */
export function Partitions(props: { dividers: readonly Divider[] }): JSX.Element {
  const { model, view } = useApp()
  return (
    <Index each={props.dividers}>
      {(divider) => (
        <>
          <svg class="partition-line" data-cut-off={divider().group.join(' ')} aria-hidden="true">
            <Show when={divider().line}>{(line) => <path d={pathOf(line())} />}</Show>
            <Index each={divider().outlines}>{(outline) => <rect {...outline()} rx="16" />}</Index>
          </svg>
          <Show when={view.screen() === 'lab' && mayAct(model) && controls()} keyed>
            {({ HealButton }) => <HealButton divider={divider()} />}
          </Show>
        </>
      )}
    </Index>
  )
}
