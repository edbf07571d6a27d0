import { type JSX, Show } from 'solid-js'
import { useApp } from '../app/context.ts'
import { goToViolation } from '../app/walks.ts'
import { texts } from '../texts.ts'
import { sayIn } from '../speech.ts'

/** What the judges say of the run. */
export function Outcome(): JSX.Element {
  const { model } = useApp()
  const verdict = () => model.recording.judged()?.verdict
  return (
    <Show when={verdict()}>
      {(said) => (
        <div class="outcome" data-verdict={said().is}>
          <strong>{texts.verdict[said().is]}</strong>
          <p>{sayIn(model.run(), said())}</p>
          <Show when={said().is === 'violated'}>
            <button type="button" class="link" onClick={() => goToViolation(model)}>
              {texts.verdict.toViolation}
            </button>
          </Show>
        </div>
      )}
    </Show>
  )
}
