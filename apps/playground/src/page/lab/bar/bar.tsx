import { type JSX, Show } from 'solid-js'
import { useApp } from '../../app/context.ts'
import { openTool } from '../../app/focus.ts'
import { isEdited, runTitle } from '../../app/scenarios.ts'
import { texts } from '../../texts.ts'
import { BreakIt } from '../design/break-it.tsx'
import type { Editor } from '../form/editor.ts'
import { Problem } from '../form/form.tsx'
import { NamedDesignChoice } from '../form/named-design.tsx'
import { PresetChoice } from '../form/preset.tsx'
import { words } from '../form/words.ts'
import { LiveSwitch } from './live-switch.tsx'
import { Share } from './share.tsx'
import { SystemChoice } from './system-choice.tsx'

/** What runs, and the three things that open: the form, the instruments, and sharing. */
export function Bar(props: { editor: Editor; source: Editor }): JSX.Element {
  const { model, view, guide } = useApp()
  const isOfLesson = (): boolean =>
    model.experiment() !== undefined ||
    guide.steps().length > 0 ||
    model.live.session()?.latest('attached')?.experiment !== undefined
  const isLive = (): boolean => model.live.session() !== undefined
  const shown = (): Editor => (isLive() ? props.source : props.editor)
  return (
    <div class="lab-bar" classList={{ 'of-lesson': isOfLesson() }}>
      <h1 class="run-name" classList={{ 'sr-only': !isOfLesson() }}>
        {runTitle(model) ?? texts.product}
        <Show when={isEdited(model)}>
          <span class="tag" title={texts.top.editedHint}>
            {texts.top.edited}
          </span>
        </Show>
      </h1>
      <Show when={guide.steps().length > 0} children={<ToLesson />} />
      <SystemChoice isOfLesson={isOfLesson()} />
      <Show when={shown()} keyed>
        {(editor) => (
          <fieldset class="bar-choices" disabled={isLive()}>
            <PresetChoice editor={editor} />
            <NamedDesignChoice editor={editor} />
          </fieldset>
        )}
      </Show>
      <LiveSwitch />
      <Show when={props.editor.form()?.design} children={<BreakIt editor={props.editor} />} />
      <div class="row bar-panels">
        <button
          type="button"
          class="button"
          data-testid="setup"
          aria-expanded={view.isSetupOpen()}
          onClick={() => view.setSetupOpen(!view.isSetupOpen())}
        >
          {words.setup}
        </button>
        <Show when={model.traced() === undefined} children={<Analyse />} />
        <Share />
      </div>
      <Problem editor={props.editor} />
    </div>
  )
}

function ToLesson(): JSX.Element {
  const { model, view } = useApp()
  const toLesson = (): void => {
    view.setScreen('lesson')
    // Before and after its story, a lesson has no text that fits the picture.
    model.player.storyline?.confine(model.player.moment.at)
  }
  return (
    <button type="button" class="button" data-testid="to-lesson" onClick={toLesson}>
      {words.toLesson}
    </button>
  )
}

/** Opens the instrument that was open last, or else the one that suits the run. */
function Analyse(): JSX.Element {
  const { model, view } = useApp()
  let last = view.tool()
  const toggle = (): void => {
    last = view.tool() ?? last
    // In a narrow window the form covers the instruments.
    const isShown = view.tool() !== undefined && (view.isWide() || !view.isSetupOpen())
    if (isShown) view.setTool(undefined)
    else openTool(view, last ?? (model.run()?.header.scenario.load ? 'time' : 'events'))
  }
  return (
    <button
      type="button"
      class="button"
      data-testid="analyse"
      aria-expanded={view.tool() !== undefined}
      onClick={toggle}
    >
      {words.analyse}
    </button>
  )
}
