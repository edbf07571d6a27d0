import { Index, type JSX } from 'solid-js'
import { useApp } from '../app/context.ts'
import type { Action } from '../app/actions.ts'

/**
 * A button for each action. The actions are new at every step of a run. The buttons must stay, or they would
 * lose the focus, and a click that has begun.
 */
export function ActionButtons(props: { actions: readonly Action[] }): JSX.Element {
  return <Index each={props.actions}>{(action) => <ActionButton action={action()} />}</Index>
}

/** Does something to the run at the moment that is shown. */
function ActionButton(props: { action: Action }): JSX.Element {
  const { model } = useApp()
  return (
    <button type="button" class="button" onClick={() => void model.fault(...props.action.faults)}>
      {props.action.title}
    </button>
  )
}
