import { For, type JSX, Show } from 'solid-js'
import { originals } from '../../../session/originals.ts'
import { homeAddress, versusLesson } from '../../app/address.ts'
import { useApp } from '../../app/context.ts'
import { labOf } from '../../app/lab.ts'
import { systemName, words } from '../form/words.ts'

/** Opens a system's new experiment. Back returns to the run before, and a kept run stays for comparison. */
export function SystemChoice(props: { isOfLesson: boolean }): JSX.Element {
  const { model, view, open } = useApp()
  const current = (): string | undefined => (props.isOfLesson ? undefined : labOf(model)?.name)
  const choose = (lab: string): void => {
    const { versus } = view.study()
    open({
      ...homeAddress,
      screen: 'lab',
      lab,
      tool: view.tool(),
      versus: versus === versusLesson ? undefined : versus,
    })
  }
  return (
    <select
      class="system-choice"
      aria-label={words.system}
      onChange={({ currentTarget: list }) => {
        choose(list.value)
        // The list shows the lab, and 'Behaves like' shows the original.
        list.value = originals.find(({ name }) => name === list.value)?.lab ?? list.value
      }}
    >
      <Show when={current() === undefined}>
        <option selected disabled>
          {words.title}
        </option>
      </Show>
      <For each={model.catalogue()?.labs}>
        {(lab) => (
          <option value={lab.name} selected={lab.name === current()}>
            {systemName(lab)}
          </option>
        )}
      </For>
      <optgroup label={words.originals}>
        <For
          each={originals.filter(({ lab }) =>
            model.catalogue()?.labs.some(({ name }) => name === lab),
          )}
        >
          {({ name, label }) => <option value={name}>{label}</option>}
        </For>
      </optgroup>
    </select>
  )
}
