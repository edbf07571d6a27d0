import { For, type JSX, Match, Switch } from 'solid-js'
import { useApp } from '../app/context.ts'
import { type Part, partsOf } from '../guide/parts.ts'
import { epochVariable } from '../stage/ink.ts'

/**
 * A text of the guide: participants can be pressed, and words of the glossary explain themselves. Within a
 * button it `isPlain`.
 */
export function Said(props: { text: string; isPlain?: boolean }): JSX.Element {
  const { model, guide } = useApp()
  const parts = (): readonly Part[] =>
    partsOf(props.text, model.run(), guide.place(), guide.knobs())
  return (
    <For each={parts()}>
      {(part) => (
        <Switch fallback={part.text}>
          <Match when={part.is === 'code'}>
            <code>{part.text}</code>
          </Match>
          <Match when={part.is === 'strong'}>
            <strong>{part.text}</strong>
          </Match>
          <Match when={props.isPlain !== true && part.is === 'node' && part}>
            {(node) => <Participant id={node().id} name={node().text} />}
          </Match>
          <Match when={props.isPlain !== true && part.is === 'word' && part}>
            {(word) => <Word text={word().text} name={word().key} />}
          </Match>
        </Switch>
      )}
    </For>
  )
}

function Participant(props: { id: string; name: string }): JSX.Element {
  const { model } = useApp()
  const summary = () => model.run()?.summaries.after(props.id, model.player.shown().row)
  return (
    <button
      type="button"
      class="said-node"
      style={{ '--epoch': epochVariable(summary()?.colour ?? summary()?.epoch) }}
      onClick={() => model.select({ kind: 'node', id: props.id })}
    >
      {props.name}
    </button>
  )
}

/** A word of the field. Its meaning appears on hover, on focus and on touch. */
function Word(props: { text: string; name: string }): JSX.Element {
  const { model } = useApp()
  const entry = () => model.words().glossary?.[props.name]
  return (
    <button type="button" class="said-word">
      {props.text}
      <span role="tooltip">{entry()?.text}</span>
    </button>
  )
}
