import { createSignal, type JSX, Show } from 'solid-js'
import { liveLimits } from '../../../session/live-protocol.ts'
import { useApp } from '../../app/context.ts'
import { participantName } from '../../translate-run.ts'
import { attempt } from './attempt.ts'
import { liveTexts } from '../../app/live/texts.ts'

/** What a visitor's link allows, and a guest's name. */
export function Visitor(): JSX.Element {
  const { live } = useApp().model
  return (
    <Show when={!live.problem() && live.session()?.latest('attached')?.right}>
      {(right) => (
        <div class="live-body" data-testid="visitor">
          <p>{liveTexts.rights[right()]}</p>
          <Show when={right() === 'act'} children={<Name />} />
        </div>
      )}
    </Show>
  )
}

function Name(): JSX.Element {
  const { model } = useApp()
  const [name, setName] = createSignal('')
  return (
    <>
      <form
        class="live-field"
        onSubmit={(event) => {
          event.preventDefault()
          attempt(model, { type: 'rename', name: name() })
        }}
      >
        <input
          aria-label={liveTexts.name}
          placeholder={liveTexts.name}
          data-testid="guest-name"
          maxlength={liveLimits.nameLength}
          required
          onInput={(event) => setName(event.currentTarget.value)}
        />
        <button type="submit" class="button">
          {liveTexts.rename}
        </button>
      </form>
      <Show when={model.live.session()?.client}>
        {(id) => <p class="meta">{liveTexts.known(participantName(model.run(), id()))}</p>}
      </Show>
    </>
  )
}
