import { For, type JSX, Show } from 'solid-js'
import { GuideText } from '../../pictures/guide-text.tsx'

/** Some lines of the guide under a heading: what to remember, or what other systems call it. */
export function Takeaways(props: {
  title: string
  lines: readonly string[] | undefined
}): JSX.Element {
  return (
    <Show when={props.lines?.length}>
      <div class="takeaways">
        <h2>{props.title}</h2>
        <ul>
          <For each={props.lines}>
            {(line) => (
              <li>
                <GuideText text={line} />
              </li>
            )}
          </For>
        </ul>
      </div>
    </Show>
  )
}
