import { createMemo, For, type JSX, Show } from 'solid-js'
import { AppContext, useApp } from '../../app/context.ts'
import { words } from '../form/words.ts'
import { CentreState } from '../../parts/centre-state.tsx'
import { ConnectionBanner } from '../../parts/connection-banner.tsx'
import { Notices } from '../../parts/notices.tsx'
import { Pictures } from '../../pictures/pictures.tsx'
import { texts } from '../../texts.ts'
import { Sentence } from '../sentence/sentence.tsx'
import { LabStage } from '../stage/lab-stage.tsx'
import { type Comparison, isChanged } from './comparison.ts'
import { costAt } from './cost.ts'
import { divergenceOf } from './divergence.ts'
import type { ComparedRun } from './simulate-beside.ts'

/** Two to four runs side by side, at the same moment. A lesson's runs have its pictures, and show what each has cost so far. */
export function ComparedStages(props: { comparison: Comparison }): JSX.Element {
  return (
    <div class="compared" style={{ '--sides': props.comparison.runs().length }}>
      <For each={props.comparison.runs()}>
        {(run) => (
          <Column
            run={run}
            title={props.comparison.titleOf(run)}
            isOfLesson={!props.comparison.isKept()}
          />
        )}
      </For>
    </div>
  )
}

function Column(props: { run: ComparedRun; title: string; isOfLesson: boolean }): JSX.Element {
  const { app, rival } = props.run
  const { model } = app
  const cost = () => {
    const run = model.run()
    return run === undefined || !props.isOfLesson ? undefined : costAt(run, model.player.shown())
  }
  const verdict = () => model.recording.judged()?.verdict.is
  return (
    <section class="column" aria-label={props.title}>
      <div class="column-head">
        <h2 title={props.title}>{props.title}</h2>
        <p class="meta">
          <strong data-verdict={verdict()}>{texts.verdict[verdict() ?? 'running']}</strong>
          <Show when={isChanged(props.run)}>
            <span class="tag" title={texts.top.editedHint}>
              {texts.top.edited}
            </span>
          </Show>
          <Show when={rival()} children={<Divergence run={props.run} />} />
        </p>
        <Show when={rival()?.edit === 'missing'}>
          <p class="meta" data-testid="unedited">
            {words.compare.unedited}
          </p>
        </Show>
      </div>
      <AppContext.Provider value={app}>
        <Sentence />
        <div class="lesson-stage">
          <Show when={model.run()} fallback={<p class="centre-state">{texts.loading}</p>}>
            {(run) => (
              <Show when={props.isOfLesson} fallback={<LabStage run={run()} />}>
                <Pictures run={run()} />
              </Show>
            )}
          </Show>
          <Show when={model.run() ?? model.status() === 'failed'} children={<CentreState />} />
          <Show when={rival()}>
            <ConnectionBanner />
            <Notices />
          </Show>
        </div>
      </AppContext.Provider>
      <Show when={cost()}>
        {(now) => (
          <p class="meta" data-testid="cost">
            {words.compare.cost(
              now().messages,
              now().answers,
              now().latencyUs === undefined ? '–' : texts.duration(now().latencyUs ?? 0),
            )}
          </p>
        )}
      </Show>
    </section>
  )
}

/** The link to the moment at which a run parts from the one that the form changes. */
function Divergence(props: { run: ComparedRun }): JSX.Element {
  const { model: main } = useApp()
  const { model } = props.run.app
  const at = createMemo(() => {
    const [one, two] = [main.run(), model.run()]
    const areComplete = main.recording.judged() && model.recording.judged()
    return one && two && areComplete ? divergenceOf(one, two) : undefined
  })
  return (
    <Show when={at()}>
      {(us) => (
        <button
          type="button"
          class="link"
          data-testid="parting"
          onClick={() => main.player.seek(us())}
        >
          {words.compare.parting(texts.duration(us()))}
        </button>
      )}
    </Show>
  )
}
