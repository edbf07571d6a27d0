import { type JSX, Show } from 'solid-js'
import { useApp } from '../../app/context.ts'
import { words } from '../form/words.ts'

/** Single steps back and forth are not worth a notice. */
const pastUsMin = 100_000

/** Says that the stage does not show the present, and leads back there. */
export function PastNotice(): JSX.Element {
  const { model } = useApp()
  const { player, live } = model
  const attached = () => (live.session()?.file || live.problem() ? undefined : live.session())
  const notice = (): keyof typeof words.past.notices | undefined => {
    const session = attached()
    if (session?.status() === 'ready' && session.isBehind()) return 'catchingUp'
    if (session !== undefined) return player.following() ? undefined : 'live'
    const goesOn = model.run()?.header.extensionLimitMs !== undefined
    return goesOn && player.shown().at < player.present() - pastUsMin ? 'simulated' : undefined
  }
  const toPresent = (): void => {
    if (attached() !== undefined) return player.follow()
    player.seek(player.present())
    player.play()
  }
  return (
    <Show when={notice()}>
      {(kind) => (
        <p class="past-notice" role="status" data-testid="past">
          {words.past.notices[kind()]}
          <Show when={kind() !== 'catchingUp'}>
            <button type="button" class="button" data-testid="follow" onClick={toPresent}>
              {words.past.toPresent}
            </button>
          </Show>
        </p>
      )}
    </Show>
  )
}
