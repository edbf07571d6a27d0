import { createEffect, createMemo, For, type JSX, on, onCleanup, Show } from 'solid-js'
import { type App, AppContext, useApp } from '../app/context.ts'
import { Model } from '../app/model.ts'
import { runTitle } from '../app/scenarios.ts'
import { Telling } from '../pictures/telling.tsx'
import { LessonBar } from '../lesson/lesson-bar.tsx'
import { PlayerBar } from '../lesson/player-bar.tsx'
import { Notices } from '../panels/notices.tsx'
import { Pictures } from '../pictures/pictures.tsx'
import { texts } from '../texts.ts'
import { costAt } from './cost.ts'
import { partingOf } from './parting.ts'
import { type Side, sidesOf } from '../app/sides.ts'

/** Two to four runs side by side, at the same moment, with what each has cost so far. */
export function Compare(): JSX.Element {
  const app = useApp()
  const sides = createMemo(() => sidesOf(app.model), [], { equals: isSame })
  return (
    <div class="compare">
      <LessonBar />
      <main style={{ '--sides': sides().length + 1 }}>
        <Column title={runTitle(app.model) ?? ''} />
        <For each={sides()}>{(side) => <Beside side={side} />}</For>
        <Notices />
      </main>
      <Show when={sides().length === 0 && app.model.recording.judged()}>
        <p class="empty">{texts.compare.nothing}</p>
      </Show>
      <PlayerBar />
    </div>
  )
}

/** A run of its own session, which follows the time of the present run. */
function Beside(props: { side: Side }): JSX.Element {
  const app = useApp()
  const model = new Model(app.model.connect, (own) => {
    void own.open(props.side.scenario, props.side.card)
  })
  const other: App = { ...app, model }
  // Frames keep the two together while they play, and the shown moment is exact when they rest.
  const stop = app.model.frames.paint(() => model.player.mirror(app.model.player.moment.at))
  createEffect(
    on([app.model.player.shown, model.recording.judged], ([{ at }]) => model.player.seek(at)),
  )
  const partsAt = createMemo(() => {
    const [one, two] = [app.model.run(), model.run()]
    return one && two && app.model.recording.judged() && model.recording.judged()
      ? partingOf(one, two)
      : undefined
  })
  onCleanup(() => {
    stop()
    model.end()
  })
  return (
    <AppContext.Provider value={other}>
      <Column title={props.side.title}>
        <Show when={partsAt()}>
          {(at) => (
            <button
              type="button"
              class="link"
              data-testid="parting"
              onClick={() => app.model.player.seek(at())}
            >
              {texts.compare.parts(at())}
            </button>
          )}
        </Show>
      </Column>
    </AppContext.Provider>
  )
}

function Column(props: { title: string; children?: JSX.Element }): JSX.Element {
  const { model } = useApp()
  const cost = () => {
    const run = model.run()
    return run === undefined ? undefined : costAt(run, model.player.shown())
  }
  return (
    <section class="column" aria-label={props.title}>
      <div class="column-head">
        <h2>{props.title}</h2>
        {props.children}
      </div>
      <div class="lesson-stage">
        <Show when={model.run()} fallback={<p class="centre-state">{texts.loading}</p>}>
          {(run) => <Pictures run={run()} />}
        </Show>
      </div>
      <Telling />
      <Show when={cost()}>
        {(now) => (
          <dl class="cost" data-testid="cost">
            <dt>{texts.compare.messages}</dt>
            <dd>{texts.count(now().messages)}</dd>
            <dt>{texts.compare.answers}</dt>
            <dd>{texts.count(now().answers)}</dd>
            <dt>{texts.compare.each}</dt>
            <dd>{now().answerUs === undefined ? '–' : texts.duration(now().answerUs ?? 0)}</dd>
            <dt>{texts.compare.verdict}</dt>
            <dd data-verdict={model.recording.judged()?.verdict.is}>
              {texts.verdict[model.recording.judged()?.verdict.is ?? 'running']}
            </dd>
          </dl>
        )}
      </Show>
    </section>
  )
}

function isSame(a: readonly Side[], b: readonly Side[]): boolean {
  const text = (sides: readonly Side[]): string => JSON.stringify(sides.map((one) => one.scenario))
  return text(a) === text(b)
}
