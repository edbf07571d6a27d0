import { createEffect, createSignal, type JSX, Match, on, onCleanup, Switch } from 'solid-js'
import { useApp } from '../app/context.ts'
import { connectSocket } from '../session/socket.ts'
import { connectWorker } from '../session/worker-port.ts'
import { texts } from '../texts.ts'

const loadingAfterMs = 150

/** The loading, empty and connection-error states of the main view. */
export function CentreState(): JSX.Element {
  const { model } = useApp()
  const [slow, setSlow] = createSignal(false)
  createEffect(
    on(model.status, () => {
      setSlow(false)
      const timer = setTimeout(() => setSlow(true), loadingAfterMs)
      onCleanup(() => clearTimeout(timer))
    }),
  )
  const status = model.status
  const idle = (): boolean => model.run() === undefined && model.traced() === undefined
  return (
    <Switch>
      <Match when={status() === 'failed'}>
        <div class="centre-state" role="alert">
          <h2>{texts.stage.failed}</h2>
          <p>{texts.stage.failedHint}</p>
          <div class="row">
            <button
              type="button"
              class="button primary"
              onClick={() => model.reconnect(connectWorker)}
            >
              {texts.stage.runHere}
            </button>
            <button type="button" class="button" onClick={() => model.reconnect(connectSocket)}>
              {texts.stage.retry}
            </button>
          </div>
        </div>
      </Match>
      <Match when={status() === 'lost'}>
        <div class="centre-banner" role="status">
          {texts.stage.lost}
        </div>
      </Match>
      <Match when={idle() && status() === 'connecting' && slow()}>
        <div class="centre-state">
          <p>{texts.loading}</p>
        </div>
      </Match>
      <Match when={idle() && status() === 'ready' && slow()}>
        <div class="centre-state">
          <h2>{texts.stage.empty}</h2>
          <p>{texts.stage.emptyHint}</p>
        </div>
      </Match>
    </Switch>
  )
}
