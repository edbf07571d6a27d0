import type { Flaw } from '@lockstep/sim'
import { For, type JSX, Show } from 'solid-js'
import type { ExperimentCard } from '../../session/protocol.ts'
import { useApp } from '../app/context.ts'
import { focusIds } from '../app/focus.ts'
import { labOf } from '../app/lab.ts'
import { change, openExperiment, toggleFlaw } from '../app/scenarios.ts'
import { Collapsible } from '../parts/collapsible.tsx'
import { translate, texts } from '../texts.ts'

const nodeCounts = [3, 5, 7]

/** The safety rules that the user can break, and the number of nodes. */
export function Rules(): JSX.Element {
  const { model } = useApp()
  const flaws = () => (model.run()?.header.world === 'live' ? [] : (labOf(model)?.flaws ?? []))
  return (
    <Show when={flaws().length > 0}>
      <Collapsible name="rules" title={texts.rail.rules}>
        <p class="hint">{texts.rail.rulesHint}</p>
        <ul class="rules" id={focusIds.rules} tabindex="-1" aria-label={texts.rail.rules}>
          <For each={flaws()}>{(flaw) => <Rule flaw={flaw} />}</For>
        </ul>
        <NodeCounts />
      </Collapsible>
    </Show>
  )
}

function Rule(props: { flaw: Flaw }): JSX.Element {
  const { model } = useApp()
  const isBroken = (): boolean =>
    model.run()?.header.scenario.flaws?.includes(props.flaw.name) ?? false
  return (
    <li>
      <label>
        <input
          type="checkbox"
          data-flaw={props.flaw.name}
          checked={isBroken()}
          onChange={() => toggleFlaw(model, props.flaw.name)}
        />
        <span>
          <code>{props.flaw.name}</code>
          <span class="flaw-text">{translate(props.flaw.text, `flaw.${props.flaw.name}`)}</span>
        </span>
      </label>
      <Show when={isBroken() && model.recording.judged()?.verdict.is === 'holds'}>
        <Harmless flaw={props.flaw.name} />
      </Show>
    </li>
  )
}

/** Says that a broken rule did no harm in this run, and leads to one in which it does. */
function Harmless(props: { flaw: string }): JSX.Element {
  const { model } = useApp()
  const known = (): ExperimentCard | undefined =>
    model
      .welcome()
      ?.experiments.find(
        (card) =>
          card.kind === 'simulated' &&
          card.expect.is === 'violated' &&
          card.scenario.flaws?.join() === props.flaw,
      )
  const show = (): void => {
    const lab = model.run()?.header.scenario.lab
    const card = known()
    if (card !== undefined) void openExperiment(model, card)
    else if (lab !== undefined) void model.search(lab, props.flaw)
  }
  return (
    <div class="harmless" role="status">
      <p>{texts.rail.harmless}</p>
      <Show
        when={model.searching()}
        fallback={
          <button type="button" class="button" data-testid="show-harm" onClick={show}>
            {texts.rail.showHarm}
          </button>
        }
      >
        {(now) => (
          <div class="row">
            <progress max={now().of} value={now().runs} />
            <button
              type="button"
              class="button"
              onClick={() => void model.request({ type: 'stop-search' })}
            >
              {texts.rail.stopSearch}
            </button>
            <span class="meta">
              {now().phase === 'search'
                ? texts.rail.searching(now().runs)
                : texts.rail.shrinking(now().runs)}
            </span>
          </div>
        )}
      </Show>
    </div>
  )
}

function NodeCounts(): JSX.Element {
  const { model } = useApp()
  const scenario = () => model.run()?.header.scenario
  const counts = (): readonly number[] =>
    [...new Set([...nodeCounts, scenario()?.nodes ?? 5])].sort((a, b) => a - b)
  return (
    <div class="node-counts" role="radiogroup" aria-label={texts.rail.nodes}>
      <span>{texts.rail.nodes}</span>
      <For each={counts()}>
        {(n) => (
          <button
            type="button"
            role="radio"
            aria-checked={scenario()?.nodes === n}
            onClick={() => change(model, { nodes: n })}
          >
            {texts.rail.nodeCount(n)}
          </button>
        )}
      </For>
    </div>
  )
}
