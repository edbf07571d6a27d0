import { Index, type JSX } from 'solid-js'
import { useApp } from '../app/context.ts'
import type { Action } from '../app/actions.ts'

/**
 * One button per action. Actions are recreated at every step, so buttons are keyed by index to preserve focus
 * and clicks in progress.
 */
export function ActionButtons(props: { actions: readonly Action[] }): JSX.Element {
  return <Index each={props.actions}>{(action) => <ActionButton action={action()} />}</Index>
}

/** Injects an action's faults at the cursor. */
function ActionButton(props: { action: Action }): JSX.Element {
  const { model } = useApp()
  return (
    <button type="button" class="button" onClick={() => void model.fault(...props.action.faults)}>
      {props.action.title}
    </button>
  )
}
