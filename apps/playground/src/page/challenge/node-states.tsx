import { type Report, stateText } from '@lockstep/grader/internal'
import { For, type JSX, Show } from 'solid-js'
import { language } from '../texts.ts'

/** What each node had stored and sent at the wrong reply, side by side. */
export function NodeStates(props: { state: Report['state'] }): JSX.Element {
  return (
    <Show when={props.state && stateText(props.state, language())}>
      {(state) => (
        <details class="node-states" data-testid="node-states" aria-live="off" open>
          <summary>{state().title}</summary>
          <div>
            <For each={state().nodes}>
              {({ title, lines }) => (
                <div>
                  <strong>{title}</strong>
                  <ol aria-label={title}>
                    <For each={lines}>
                      {({ time, text, isCurrent }) => (
                        <li data-current={isCurrent}>
                          <span>{time}</span>
                          <span>{text}</span>
                        </li>
                      )}
                    </For>
                  </ol>
                </div>
              )}
            </For>
          </div>
        </details>
      )}
    </Show>
  )
}
