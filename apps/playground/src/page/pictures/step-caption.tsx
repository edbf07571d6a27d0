import { type JSX, Show } from 'solid-js'
import { useApp } from '../app/context.ts'
import { createStepCaption } from '../app/step-caption.ts'
import { stepText } from '../run/step-text.ts'
import { texts } from '../texts.ts'

/** What just happened, in one sentence under the picture. */
export function StepCaption(): JSX.Element {
  const { model } = useApp()
  const told = createStepCaption(model)
  const { shown } = model.player
  const isStarting = (): boolean => model.recording.starting() !== undefined
  const text = (): string => {
    const traced = model.traced()
    // While the processes of a live cluster start, the stage says so.
    if (traced === undefined && (model.run() === undefined || isStarting())) return ''
    if (shown().row < 0) return texts.lesson.nothingYet
    return traced === undefined ? told() : stepText(traced, shown().row)
  }
  return (
    <p class="telling" data-testid="telling">
      <Show when={model.traced() === undefined && shown().row >= 0}>
        <time>{texts.duration(shown().at)}</time>
      </Show>
      <span>{text()}</span>
    </p>
  )
}
