import { For, type JSX, Show } from 'solid-js'
import { type App, useApp } from '../../app/context.ts'
import { labOf } from '../../app/lab.ts'
import { goLive, returnToSimulation } from '../../app/worlds.ts'
import { words } from '../form/words.ts'
import { translate } from '../../texts.ts'

/** Switches between the simulation and OS processes. */
export function LiveSwitch(): JSX.Element {
  const app = useApp()
  const { model } = app
  const world = () => model.run()?.header.world
  return (
    <Show when={labOf(model)?.live}>
      <div class="world-switch" role="group" aria-label={words.worlds.title}>
        <For each={['simulated', 'live'] as const}>
          {(own) => (
            <button
              type="button"
              class="button"
              data-choice={`world=${own}`}
              title={words.worlds.hints[own]}
              aria-pressed={own === world()}
              onClick={() => own === world() || switchWorld(app)}
            >
              {words.worlds[own]}
            </button>
          )}
        </For>
      </div>
    </Show>
  )
}

/** Goes live, or returns from a live cluster to the simulation. */
function switchWorld(app: App): void {
  const { model } = app
  const run = model.run()?.header
  if (run?.world === 'live') void returnToSimulation(app)
  else if (run?.notLive !== undefined) model.notices.show(translate(run.notLive, 'reason.notLive'))
  else if (run !== undefined) {
    const experiment = model.experiment()?.id
    const { faults, hand = [] } = run.scenario
    const hasActions = hand.length > 0 || (Array.isArray(faults) && faults.length > 0)
    if (hasActions && experiment === undefined) model.notices.show(words.worlds.repeats)
    void goLive(app, { scenario: run.scenario, ...(experiment !== undefined && { experiment }) })
  }
}
