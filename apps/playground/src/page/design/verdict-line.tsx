import { type JSX, Show } from 'solid-js'
import { useApp } from '../app/context.ts'
import { openInspector } from '../app/focus.ts'
import type { Editor } from '../form/editor.ts'
import { EndFaults } from '../form/fault-list.tsx'
import { words } from '../form/words.ts'
import { texts } from '../texts.ts'
import { translateReason } from '../translate-run.ts'

/** The verdict of the run with its sentence. It stays in view while the form and the results scroll. */
export function VerdictLine(props: { editor: Editor }): JSX.Element {
  const { model, view } = useApp()
  const { judged, isAbandoned } = model.recording
  const verdict = () => judged()?.verdict
  const sentence = (): string => {
    const current = verdict()
    if (current !== undefined) return translateReason(model.run(), current)
    return isAbandoned() ? words.figures.stopped : ''
  }
  const hasMissed = (): boolean => {
    const faults = (props.editor.isCurrent() && props.editor.figures()?.faults) || []
    return faults.length > 0 && faults.every(({ hasEffect }) => !hasEffect)
  }
  return (
    <div class="verdict-line" data-testid="verdict-line" data-verdict={verdict()?.is ?? 'none'}>
      <p role="status">
        <strong>{texts.verdict[verdict()?.is ?? (isAbandoned() ? 'none' : 'running')]}</strong>{' '}
        {sentence()}
        <Show when={hasMissed()}>
          {' '}
          · <strong>{words.faults.allSkipped}</strong>
        </Show>
      </p>
      <Show when={verdict()?.is === 'violated'}>
        <button type="button" class="button" onClick={() => openInspector(view)}>
          {words.figures.why}
        </button>
      </Show>
      <Show when={verdict()?.is === 'unknown'}>
        <EndFaults editor={props.editor} />
      </Show>
    </div>
  )
}
