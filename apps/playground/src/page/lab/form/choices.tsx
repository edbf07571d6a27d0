import { unreachable } from '@lockstep/process'
import type { Adjustment, Setting } from '@lockstep/sim'
import { faultReport } from '@lockstep/sim/internal'
import { For, type JSX, Show } from 'solid-js'
import { useApp } from '../../app/context.ts'
import type { Editor } from './editor.ts'
import { ChoiceField } from './fields.tsx'
import { DesignPath } from './named-design.tsx'
import { optionLabel } from './words.ts'
import type { Run } from '../../run/run.ts'
import { speakerOf } from '../../translate-run.ts'
import { choiceLabel, designWords, failureLabel, partLabel, reasonText } from './design-words.ts'

/** The named design, a choice for each part, one for what goes wrong, and what the last change brought with it. */
export function Choices(props: { editor: Editor }): JSX.Element {
  const { model } = useApp()
  const { editor } = props
  const notes = (): readonly string[] => {
    const run = model.run()
    if (run === undefined) return []
    return (run.header.editing?.adjustments ?? []).map((one) => noteOn(one, editor, run))
  }
  const parts = () => editor.form()?.settings.filter(({ isPart }) => isPart) ?? []
  // Parts come and go, and the one that has the focus must keep its field.
  return (
    <div class="design-choices">
      <Show when={editor.form()?.design?.named.length}>
        <DesignPath editor={editor} />
      </Show>
      <For each={parts().map(({ name }) => name)}>
        {(name) => (
          <Show when={editor.setting(name)}>
            {(part) => <Part editor={editor} part={part()} />}
          </Show>
        )}
      </For>
      <div class="design-actions">
        <div class="adjustments" role="status" data-testid="adjustments">
          <For each={notes()}>{(note) => <p>{note}</p>}</For>
        </div>
        <Show when={editor.form()?.design?.failures.length}>
          <Failures editor={editor} />
        </Show>
      </div>
    </div>
  )
}

/** The reasons for disabled choices stand below them, because a touch screen shows no tooltip. */
function Part(props: { editor: Editor; part: Setting }): JSX.Element {
  const options = () => props.part.options ?? []
  const choose = (text: string): Promise<boolean> => {
    const value = options().find((one) => String(one.value) === text)?.value ?? null
    return props.editor.edit({ do: 'set', values: { [props.part.name]: value } })
  }
  return (
    <div data-choice={props.part.name}>
      <ChoiceField
        label={partLabel(props.editor, props.part.name)}
        value={String(props.part.value)}
        choices={options().map(({ value }) => [String(value), optionLabel(props.part, value)])}
        disabled={options().flatMap(({ value, whyNot }) => (whyNot ? [String(value)] : []))}
        commit={choose}
      />
      <WhyNot setting={props.part} />
    </div>
  )
}

/** Why some values of a setting cannot be chosen. */
export function WhyNot(props: { setting: Setting }): JSX.Element {
  const { model } = useApp()
  const reasons = (): readonly string[] => {
    const byReason = new Map<string, readonly string[]>()
    for (const { value, whyNot } of props.setting.options ?? []) {
      if (whyNot === undefined) continue
      const why = reasonText(model.run(), whyNot)
      byReason.set(why, [...(byReason.get(why) ?? []), optionLabel(props.setting, value)])
    }
    return Array.from(byReason, ([why, labels]) => designWords.whyNot(labels, why))
  }
  return <For each={reasons()}>{(reason) => <p class="meta">{reason}</p>}</For>
}

function Failures(props: { editor: Editor }): JSX.Element {
  const { editor } = props
  const failures = () => editor.form()?.design?.failures ?? []
  const chosen = (): string | undefined => failures().find(({ isChosen }) => isChosen)?.name
  const missing = (): readonly string[] =>
    failures().flatMap(({ name, applies }) => (applies ? [] : [name]))
  return (
    <div data-choice="failure">
      <ChoiceField
        label={designWords.failures}
        value={chosen() ?? ''}
        choices={[
          ...(chosen() === undefined ? [['', designWords.ownFaults] as const] : []),
          ...failures().map(({ name }) => [name, failureLabel(editor, name)] as const),
        ]}
        disabled={['', ...missing()]}
        commit={(name) => editor.edit({ do: 'failure', name })}
      />
    </div>
  )
}

function noteOn(adjustment: Adjustment, editor: Editor, run: Run): string {
  const { adjusted } = designWords
  switch (adjustment.type) {
    case 'fallback': {
      const { setting, fallback, why } = adjustment
      const choice = choiceLabel(editor, setting, fallback)
      return adjusted.fallback(partLabel(editor, setting), choice, reasonText(run, why))
    }
    case 'failure':
      return adjusted.failure(failureLabel(editor, adjustment.name))
    case 'faults': {
      const dropped = adjustment.dropped.map((fault) => speakerOf(run).say(faultReport(fault)))
      const absent = adjusted.absent(adjustment.absent)
      return dropped.length === 0 ? absent : `${absent} ${adjusted.dropped(dropped)}`
    }
    default:
      return unreachable(adjustment)
  }
}
