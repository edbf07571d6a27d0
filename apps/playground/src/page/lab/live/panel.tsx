import { createSignal, type JSX, Show } from 'solid-js'
import { useApp } from '../../app/context.ts'
import type { ShownSession } from '../../app/live/shown-session.ts'
import { attempt } from './attempt.ts'
import { liveTexts } from '../../app/live/texts.ts'

/** How many watch a live run, how much of it the page holds, and the host's way to end it. */
export function LivePanel(props: { session: ShownSession }): JSX.Element {
  const { model } = useApp()
  const { session } = props
  const viewers = (): number => session.latest('audience')?.viewers ?? 1
  return (
    <Show when={!session.file && !session.ended() && session.latest('attached')}>
      {(now) => (
        <section class="live-panel" aria-label={liveTexts.title} data-testid="live-panel">
          <div class="part-head">
            <h2>{liveTexts.title}</h2>
            <span class="meta" data-testid="viewers">
              {liveTexts.viewers(viewers())}
            </span>
          </div>
          <div class="live-body">
            <Show when={model.run()?.start}>
              {(start) => <p class="meta">{liveTexts.since(liveTexts.moment(start()))}</p>}
            </Show>
            <Show when={session.isOwner}>
              <p>
                {liveTexts.rights.own} {liveTexts.lingers(now().lingerMs)}
              </p>
              <EndButton viewers={viewers()} />
            </Show>
          </div>
        </section>
      )}
    </Show>
  )
}

/** With others watching, it takes a second click, which is not that of a double click. */
function EndButton(props: { viewers: number }): JSX.Element {
  const { model } = useApp()
  const [isArmed, setArmed] = createSignal(false)
  return (
    <button
      type="button"
      class="button"
      data-testid="end-live"
      onBlur={() => setArmed(false)}
      onClick={({ detail }) => {
        if (props.viewers > 1 && (!isArmed() || detail > 1)) setArmed(true)
        else attempt(model, { type: 'end-live' })
      }}
    >
      {isArmed() ? liveTexts.confirmEnd(props.viewers) : liveTexts.end}
    </button>
  )
}
