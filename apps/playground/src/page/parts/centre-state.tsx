import { createEffect, createSignal, type JSX, Match, on, onCleanup, Show, Switch } from 'solid-js'
import { useApp } from '../app/context.ts'
import { connectionOf, LiveEnded } from './connection-banner.tsx'
import { connectServer } from '../session/connect-server.ts'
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
  const status = () => connectionOf(model)
  const idle = (): boolean => model.run() === undefined && model.traced() === undefined
  return (
    <Switch>
      <Match when={model.live.problem()}>
        {(why) => (
          <Show when={!model.run()} children={<LiveEnded class="centre-state" why={why()} />} />
        )}
      </Match>
      <Match when={idle() && model.live.address() !== undefined}>
        <div class="centre-state">
          <p>{texts.loading}</p>
        </div>
      </Match>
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
            <button type="button" class="button" onClick={() => model.reconnect(connectServer)}>
              {texts.stage.retry}
            </button>
          </div>
        </div>
      </Match>
      <Match when={idle() && (status() === 'connecting' || model.isOpening()) && slow()}>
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
