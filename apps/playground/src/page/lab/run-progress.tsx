import { type JSX, Show } from 'solid-js'
import { useApp } from '../app/context.ts'
import type { Editor } from './form/editor.ts'
import { words } from './form/words.ts'

/** A usual run is over before this many steps, and a bar would only flicker. */
const longRunSteps = 25_000

/** How far a long run of the form has come, and a way to take its edit back. */
export function RunProgress(props: { editor: Editor }): JSX.Element {
  const { model, view } = useApp()
  const { progress, judged, isAbandoned } = model.recording
  const isLong = (): boolean => (progress()?.steps ?? 0) > longRunSteps
  const isAwaited = (): boolean => view.isSetupOpen() && judged() === undefined && !isAbandoned()
  return (
    <Show when={isAwaited() && isLong() && props.editor.scenario()}>
      {(scenario) => (
        <div class="row run-progress">
          <progress
            aria-label={words.figures.running}
            max={1000 * scenario().healMs}
            value={progress()?.at ?? 0}
          />
          <Show when={model.run()?.header.editing?.canUndo}>
            <button type="button" class="button" onClick={() => void model.undo()}>
              {words.vary.cancel}
            </button>
          </Show>
        </div>
      )}
    </Show>
  )
}
