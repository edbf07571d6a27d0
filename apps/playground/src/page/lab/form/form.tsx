import '../../styles/form.css'
import type { Section } from '@lockstep/sim'
import { createMemo, For, type JSX, Show } from 'solid-js'
import { Collapsible } from '../../parts/collapsible.tsx'
import { IconButton } from '../../parts/icon-button.tsx'
import { X } from '../../parts/icons.tsx'
import { texts, translateMessage } from '../../texts.ts'
import { Choices } from './choices.tsx'
import type { Editor } from './editor.ts'
import { FaultList } from './fault-list.tsx'
import { ChoiceField, SettingField } from './fields.tsx'
import { type FormSection, foldedValue, settingsIn } from './folded-values.ts'
import { PresetNotes } from './preset.tsx'
import { SiteFields } from './sites.tsx'
import { words } from './words.ts'

/** All that the user can change in a simulation. Servers and faults are open at first, unless a design stands before them. */
export function Form(props: { editor: Editor }): JSX.Element {
  const { editor } = props
  const layout = createMemo(() => editor.form() && (editor.form()?.design ? 'design' : 'lab'))
  const has = (wanted: Section): boolean => settingsIn(editor, wanted).length > 0
  const Part = (part: { section: FormSection; children?: JSX.Element }): JSX.Element => (
    <Collapsible
      name={`${layout()}.${part.section}`}
      title={words.sections[part.section]}
      value={foldedValue(editor, part.section)}
      closed={layout() === 'design' || (part.section !== 'servers' && part.section !== 'faults')}
    >
      {part.children ?? <Fields editor={editor} section={part.section} />}
    </Collapsible>
  )
  return (
    <Show when={layout()} keyed>
      {(shown) => (
        <div class="form" data-testid="form">
          <PresetNotes editor={editor} />
          <Show when={shown === 'design'} children={<Choices editor={editor} />} />
          <Show when={has('servers')} children={<Part section="servers" />} />
          <Part section="faults" children={<FaultList editor={editor} />} />
          <Part section="sites" children={<SiteFields editor={editor} />} />
          <Part section="load">
            <LoadKind editor={editor} />
            <Fields editor={editor} section="load" />
          </Part>
          <Part section="network">
            <Fields editor={editor} section="network" />
            <p class="meta">{words.noCpu}</p>
          </Part>
          <Part section="settings">
            <Fields editor={editor} section="settings" />
            <Part section="more" />
          </Part>
        </div>
      )}
    </Show>
  )
}

function Fields(props: { editor: Editor; section: Section }): JSX.Element {
  const names = createMemo(() => settingsIn(props.editor, props.section).map(({ name }) => name))
  return <For each={names()}>{(name) => <SettingField editor={props.editor} name={name} />}</For>
}

/** Why the last edit was refused. It may have come from the bar, while the form is closed. */
export function Problem(props: { editor: Editor }): JSX.Element {
  return (
    <Show when={props.editor.problem()}>
      {(problem) => (
        <div class="form-problem" role="alert">
          <p>{translateMessage(problem())}</p>
          <IconButton label={texts.close} onClick={() => props.editor.setProblem(undefined)}>
            <X size={16} />
          </IconButton>
        </div>
      )}
    </Show>
  )
}

const loops = ['closed', 'open', 'none'] as const

function LoadKind(props: { editor: Editor }): JSX.Element {
  const { editor } = props
  const loop = (): (typeof loops)[number] => {
    const load = editor.scenario()?.load
    if (load === undefined) return 'none'
    return load.perSecond === undefined ? 'closed' : 'open'
  }
  return (
    <>
      <ChoiceField
        label={words.load.label}
        value={loop()}
        choices={loops.map((one) => [one, words.load[one]])}
        commit={(value) =>
          editor.edit({ do: 'load', loop: loops.find((one) => one === value) ?? 'none' })
        }
      />
      <Show when={editor.form()?.scripted}>
        {(n) => <p class="hint">{words.load.scripted(n())}</p>}
      </Show>
    </>
  )
}
