import { createEffect, createMemo, For, type JSX, on, onCleanup, Show } from 'solid-js'
import { type App, AppContext, useApp } from '../app/context.ts'
import { Model } from '../app/model.ts'
import { isEdited, runTitle } from '../app/scenarios.ts'
import { StepCaption } from '../pictures/step-caption.tsx'
import { LessonBar } from '../lesson/lesson-bar.tsx'
import { PlayerBar } from '../lesson/player-bar.tsx'
import { Notices } from '../panels/notices.tsx'
import { Pictures } from '../pictures/pictures.tsx'
import { texts } from '../texts.ts'
import { carryEdit } from './carry-edit.ts'
import { costAt } from './cost.ts'
import { divergenceOf } from './divergence.ts'
import { type ComparedRun, comparedRunsOf } from '../app/compared-runs.ts'

/** A compared run, and whether the user's edit of the main run is in it. */
interface Side extends ComparedRun {
  readonly edit?: 'applied' | 'missing'
}

/** Two to four runs side by side, at the same moment, with what each has cost so far. */
export function Compare(): JSX.Element {
  const app = useApp()
  const sides = createMemo(() => sidesOf(app.model), [], { equals: isSame })
  return (
    <div class="compare">
      <LessonBar />
      <main style={{ '--sides': sides().length + 1 }}>
        <Column title={runTitle(app.model) ?? ''} isEdited={isEdited(app.model)} />
        <For each={sides()}>{(side) => <ComparedColumn side={side} />}</For>
        <Notices />
      </main>
      <Show when={sides().length === 0 && app.model.recording.judged()}>
        <p class="empty">{texts.compare.nothing}</p>
      </Show>
      <PlayerBar />
    </div>
  )
}

function sidesOf(model: Model): readonly Side[] {
  const [card, edited] = [model.experiment(), model.run()?.header.scenario]
  const sides = comparedRunsOf(model)
  if (card?.kind !== 'simulated' || edited === undefined || model.isSwitching() || !isEdited(model))
    return sides
  return sides.map((side) => {
    // The same run without its flaws is derived from the edited one.
    if (side.card === card) return side
    const scenario = carryEdit(card.scenario, edited, side.scenario)
    return scenario === undefined
      ? { ...side, edit: 'missing' }
      : { ...side, scenario, edit: 'applied' }
  })
}

/** A run in its own session, synchronized with the main run's cursor. */
function ComparedColumn(props: { side: Side }): JSX.Element {
  const app = useApp()
  const model = new Model(app.model.connect, (own) => {
    void own.open(props.side.scenario, props.side.card)
  })
  const other: App = { ...app, model }
  // Sync on every frame during playback, and seek exactly when paused.
  const stop = app.model.frames.paint(() => model.player.mirror(app.model.player.moment.at))
  createEffect(
    on([app.model.player.shown, model.recording.judged], ([{ at }]) => model.player.seek(at)),
  )
  const divergesAt = createMemo(() => {
    const [one, two] = [app.model.run(), model.run()]
    return one && two && app.model.recording.judged() && model.recording.judged()
      ? divergenceOf(one, two)
      : undefined
  })
  onCleanup(() => {
    stop()
    model.end()
  })
  return (
    <AppContext.Provider value={other}>
      <Column title={props.side.title} isEdited={props.side.edit === 'applied'}>
        <Show when={props.side.edit === 'missing'}>
          <p class="hint" data-testid="unedited">
            {texts.compare.unedited}
          </p>
        </Show>
        <Show when={divergesAt()}>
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

function Column(props: { title: string; isEdited: boolean; children?: JSX.Element }): JSX.Element {
  const { model } = useApp()
  const cost = () => {
    const run = model.run()
    return run === undefined ? undefined : costAt(run, model.player.shown())
  }
  return (
    <section class="column" aria-label={props.title}>
      <div class="column-head">
        <h2>
          {props.title}
          <Show when={props.isEdited}>
            <span class="tag" title={texts.top.editedHint}>
              {texts.top.edited}
            </span>
          </Show>
        </h2>
        {props.children}
      </div>
      <div class="lesson-stage">
        <Show when={model.run()} fallback={<p class="centre-state">{texts.loading}</p>}>
          {(run) => <Pictures run={run()} />}
        </Show>
      </div>
      <StepCaption />
      <Show when={cost()}>
        {(now) => (
          <dl class="cost" data-testid="cost">
            <dt>{texts.compare.messages}</dt>
            <dd>{texts.count(now().messages)}</dd>
            <dt>{texts.compare.answers}</dt>
            <dd>{texts.count(now().answers)}</dd>
            <dt>{texts.compare.each}</dt>
            <dd>{now().latencyUs === undefined ? '–' : texts.duration(now().latencyUs ?? 0)}</dd>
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
  const text = (sides: readonly Side[]): string =>
    JSON.stringify(sides.map((one) => [one.scenario, one.edit]))
  return text(a) === text(b)
}
