import { For, type JSX } from 'solid-js'

/** A paragraph in which text between backticks is code. */
export function Prose(props: { text: string }): JSX.Element {
  return (
    <p class="prose">
      <CodeText text={props.text} />
    </p>
  )
}

/** Inline text in which backticks mark code. */
export function CodeText(props: { text: string }): JSX.Element {
  return (
    <For each={props.text.split('`')}>
      {(part, i) => (i() % 2 === 0 ? part : <code>{part}</code>)}
    </For>
  )
}
