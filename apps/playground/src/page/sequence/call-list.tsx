import { For, type JSX } from 'solid-js'
import type { TracedRun } from '../run/traced-run.ts'
import { texts } from '../texts.ts'
import { stepText } from '../run/step-text.ts'

/** The steps of a diagram as text, for screen readers. */
export function CallList(props: { run: TracedRun; row: number }): JSX.Element {
  return (
    <ol class="sr-only" aria-label={texts.sequence.calls} data-testid="call-list">
      <For each={props.run.lines}>
        {(_, i) => (
          <li hidden={i() > props.row} aria-current={i() === props.row ? 'step' : undefined}>
            {stepText(props.run, i())}
          </li>
        )}
      </For>
    </ol>
  )
}
