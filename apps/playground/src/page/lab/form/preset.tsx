import { For, type JSX, Show } from 'solid-js'
import { translate } from '../../texts.ts'
import { WhyNot } from './choices.tsx'
import { partLabel } from './design-words.ts'
import type { Editor } from './editor.ts'
import { ChoiceField } from './fields.tsx'
import { optionLabel, words } from './words.ts'

/** 'Behaves like': the system that the experiment stands for. */
export function PresetChoice(props: { editor: Editor }): JSX.Element {
  const options = () => props.editor.setting('like')?.options ?? []
  return (
    <Show when={props.editor.setting('like')}>
      {(like) => (
        <div data-choice="like">
          <ChoiceField
            label={partLabel(props.editor, 'like')}
            value={String(like().value)}
            choices={options().map(({ value }) => [
              String(value),
              words.preset.like(optionLabel(like(), value)),
            ])}
            disabled={options().flatMap(({ value, whyNot }) => (whyNot ? [String(value)] : []))}
            commit={(value) => props.editor.edit({ do: 'set', values: { like: value } })}
          />
        </div>
      )}
    </Show>
  )
}

/** Why a preset cannot be chosen, and what the chosen one does not model. */
export function PresetNotes(props: { editor: Editor }): JSX.Element {
  const preset = () => props.editor.form()?.preset
  const unmodelled = (): readonly string[] =>
    Object.entries(preset()?.unmodelled ?? {}).map(([key, text]) =>
      translate(text, `unmodelled.${preset()?.name}.${key}`),
    )
  return (
    <div class="preset" data-testid="preset">
      <Show when={props.editor.setting('like')}>{(like) => <WhyNot setting={like()} />}</Show>
      <Show when={unmodelled().length > 0}>
        <details class="meta">
          <summary>{words.preset.unmodelled}</summary>
          <ul>
            <For each={unmodelled()}>{(text) => <li>{text}</li>}</For>
          </ul>
        </details>
      </Show>
    </div>
  )
}
