import type { NodeId } from '@lockstep/process'
import { createSignal, type JSX, Show } from 'solid-js'
import { Popover } from '../../stage/controls.ts'
import type { Anchor } from '../../stage/beside.ts'
import { words } from '../form/words.ts'

/** Offers the actions that a participant has in the pictures, also for a client that none of them draws. */
export function FaultsButton(props: { id: NodeId }): JSX.Element {
  const [anchor, setAnchor] = createSignal<Anchor>()
  return (
    <div class="row">
      <button
        type="button"
        class="button"
        aria-haspopup="menu"
        onClick={({ currentTarget }) => setAnchor({ id: props.id, element: currentTarget })}
      >
        {words.inspector.faults}
      </button>
      <Show when={anchor()} keyed>
        {(shown) => <Popover anchor={shown} close={() => setAnchor(undefined)} />}
      </Show>
    </div>
  )
}
