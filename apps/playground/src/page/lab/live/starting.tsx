import { type JSX, Show } from 'solid-js'
import { useApp } from '../../app/context.ts'
import { participantName } from '../../translate-run.ts'
import { liveTexts } from '../../app/live/texts.ts'

/** Says which processes a live run is waiting for. It stands in the place of the sentence. */
export function Starting(): JSX.Element {
  const { model } = useApp()
  return (
    <Show when={model.recording.starting()}>
      {(now) => (
        <p class="sentence" role="status" data-testid="starting">
          {liveTexts.starting(
            now()
              .nodes.filter((id) => !now().ready.includes(id))
              .map((id) => participantName(model.run(), id)),
          )}
        </p>
      )}
    </Show>
  )
}
