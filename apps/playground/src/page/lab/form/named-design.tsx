import { designSetting } from '@lockstep/sim/internal'
import { createMemo, type JSX, Show } from 'solid-js'
import type { DesignCard } from '../../../session/design-protocol.ts'
import { useApp } from '../../app/context.ts'
import { IconButton } from '../../parts/icon-button.tsx'
import { ChevronLeft, ChevronRight } from '../../parts/icons.tsx'
import { translate } from '../../texts.ts'
import { choiceLabel, designWords, namedDesign, partLabel, stageLabel } from './design-words.ts'
import type { Editor } from './editor.ts'
import { ChoiceField } from './fields.tsx'

/** The named design that has exactly the chosen parts. */
export function chosenDesign(editor: Editor): DesignCard['named'][number] | undefined {
  return namedDesign(editor, editor.setting(designSetting)?.value)
}

/** The named designs from naive to sound, as a numbered list. */
export function NamedDesignChoice(props: { editor: Editor }): JSX.Element {
  const { editor } = props
  const { player } = useApp().model
  /** A playing sale begins again, because it may be sold out by now. */
  const choose = (name: string): Promise<boolean> => {
    if (player.playing()) player.begin(0)
    return editor.edit({ do: 'set', values: { [designSetting]: name } })
  }
  const titleOf = (name: string, index: number): readonly [string, string] => [
    name,
    `${index + 1}. ${choiceLabel(editor, designSetting, name)}`,
  ]
  return (
    <Show when={namesOf(editor).length > 0}>
      <div data-choice={designSetting}>
        <ChoiceField
          label={partLabel(editor, designSetting)}
          value={chosenDesign(editor)?.name ?? ''}
          choices={[
            ...(chosenDesign(editor)
              ? []
              : [['', choiceLabel(editor, designSetting, null)] as const]),
            ...namesOf(editor).map(titleOf),
          ]}
          disabled={['']}
          commit={choose}
        />
      </div>
    </Show>
  )
}

/** The chosen design's place on that path, a step each way, and what the design does. */
export function DesignPath(props: { editor: Editor }): JSX.Element {
  const { editor } = props
  const names = (): readonly string[] => namesOf(editor)
  const chosen = () => chosenDesign(editor)
  /** After a change of a part, the steps go on from the design that the user started from. */
  const place = createMemo((before: number) => {
    const index = names().indexOf(chosen()?.name ?? '')
    return index < 0 ? before : index
  }, -1)
  const step = (by: number): Promise<boolean> =>
    editor.editNext(() => {
      const name = names()[place() + by]
      return name === undefined ? undefined : [{ do: 'set', values: { [designSetting]: name } }]
    })
  const note = (): string => {
    const design = chosen()
    return design ? translate(design.note, `design.${design.name}`) : designWords.named.own
  }
  return (
    <div class="named-design">
      <div class="row tight">
        <p class="meta" data-testid="design-stage">
          {stageLabel(editor, chosen()?.name) ?? designWords.named.path(names().length)}
        </p>
        <IconButton
          label={designWords.named.previous}
          disabled={place() <= 0}
          onClick={() => void step(-1)}
        >
          <ChevronLeft size={16} />
        </IconButton>
        <IconButton
          label={designWords.named.next}
          disabled={place() >= names().length - 1}
          onClick={() => void step(1)}
        >
          <ChevronRight size={16} />
        </IconButton>
      </div>
      <p aria-live="polite" data-testid="design-note">
        {note()}
      </p>
    </div>
  )
}

function namesOf(editor: Editor): readonly string[] {
  return editor.form()?.design?.named.map(({ name }) => name) ?? []
}
