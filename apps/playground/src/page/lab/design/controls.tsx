import { createUniqueId, For, type JSX, Show } from 'solid-js'
import { designWords, partLabel } from '../form/design-words.ts'
import type { Editor } from '../form/editor.ts'
import { words } from '../form/words.ts'
import type { Survey } from './survey.ts'

const seedChoices = [1, 3, 8, 20, 50]

interface Props {
  editor: Editor
  survey: Survey
}

/** Chooses the rows and the seeds of the table, and starts or stops its runs. */
export function Controls(props: Props): JSX.Element {
  const { editor, survey } = props
  const action = (): { readonly label: string; readonly act: () => unknown } => {
    if (survey.state() === 'running')
      return { label: words.vary.cancel, act: () => survey.cancel() }
    if (survey.state() === 'complete' && !survey.isOutdated())
      return { label: designWords.table.again, act: () => survey.runAgain() }
    return { label: designWords.table.update, act: () => survey.run() }
  }
  return (
    <div class="designs-controls">
      <Show when={editor.form()?.design?.named.length} children={<Modes survey={survey} />} />
      <Show when={!survey.options().isNamed} children={<Parts {...props} />} />
      <div class="row wrap">
        <Show when={survey.state() === 'running'}>
          <progress
            aria-label={words.figures.running}
            max={survey.table()?.all ?? 1}
            value={survey.table()?.done ?? 0}
          />
        </Show>
        <label>
          {designWords.table.seeds}
          <select
            onChange={(event) => void survey.run({ seeds: Number(event.currentTarget.value) })}
          >
            <For each={seedChoices}>
              {(n) => <option selected={n === survey.options().seeds}>{n}</option>}
            </For>
          </select>
        </label>
        <button type="button" class="button" onClick={() => void action().act()}>
          {action().label}
        </button>
      </div>
    </div>
  )
}

function Modes(props: { survey: Survey }): JSX.Element {
  const group = createUniqueId()
  return (
    <div class="row wrap" role="radiogroup" aria-label={designWords.table.mode}>
      <For each={[true, false]}>
        {(isNamed) => (
          <label>
            <input
              type="radio"
              name={group}
              checked={props.survey.options().isNamed === isNamed}
              onChange={() => void props.survey.run({ isNamed })}
            />
            {isNamed ? designWords.table.named : designWords.table.combined}
          </label>
        )}
      </For>
    </div>
  )
}

function Parts(props: Props): JSX.Element {
  const { editor, survey } = props
  const toggle = (name: string): void => {
    const { parts } = survey.options()
    const others = parts.filter((one) => one !== name)
    void survey.run({ parts: others.length < parts.length ? others : [...parts, name] })
  }
  return (
    <div class="row wrap designs-parts" role="group" aria-label={designWords.table.parts}>
      <strong>{designWords.table.parts}</strong>
      <For each={editor.form()?.design?.parts.map(({ name }) => name)}>
        {(name) => (
          <label>
            <input
              type="checkbox"
              checked={survey.options().parts.includes(name)}
              onChange={() => toggle(name)}
            />
            {partLabel(editor, name)}
          </label>
        )}
      </For>
    </div>
  )
}
