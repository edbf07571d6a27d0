import { createEffect, type JSX, on, Show } from 'solid-js'
import { useApp } from '../app/context.ts'
import { labOf } from '../app/lab.ts'
import { isEdited, openExperiment } from '../app/scenarios.ts'
import { IconButton } from '../parts/icon-button.tsx'
import { Redo2, Undo2 } from '../parts/icons.tsx'
import type { Comparison } from './compare/comparison.ts'
import { Answers } from './figures/explanation.tsx'
import type { Editor } from './form/editor.ts'
import { Form } from './form/form.tsx'
import { Rules } from './form/rules.tsx'
import { RunFacts } from './form/run-facts.tsx'
import { Watches } from './form/watches.tsx'
import { noteOf, words } from './form/words.ts'
import { OutsideClients } from './live/outside-clients.tsx'
import { LivePanel } from './live/panel.tsx'
import { WhatRuns } from './live/what-runs.tsx'

/** What Set up opens: all that the user can change about the run. `children` is the handle that resizes it. */
export function Setup(props: {
  editor: Editor
  source: Editor
  comparison: Comparison
  children: JSX.Element
}): JSX.Element {
  const { model, view } = useApp()
  let column!: HTMLElement
  createEffect(on(model.experiment, () => column.scrollTo(0, 0), { defer: true }))
  return (
    <div class="setup-frame">
      <section
        class="setup"
        aria-label={words.setup}
        ref={(element) => {
          column = element
        }}
      >
        <Show when={model.live.session()} keyed fallback={<Head />}>
          {(session) => (
            <>
              <WhatRuns source={props.source} />
              <LivePanel session={session} />
              <OutsideClients />
            </>
          )}
        </Show>
        {/* In a narrow window the form covers the answer. */}
        <Show when={!view.isWide() && view.isSetupOpen() && props.editor.scenario()?.load}>
          <div class="setup-answer">
            <Answers columns={props.comparison.columns()} />
          </div>
        </Show>
        <Form editor={props.editor} />
        <Show when={model.live.session() === undefined}>
          <Rules />
          <Watches />
          <RunFacts editor={props.editor} />
        </Show>
      </section>
      {props.children}
    </div>
  )
}

/** What the run is about, and the ways to take changes back. */
function Head(): JSX.Element {
  const { model, guide } = useApp()
  const editing = () => model.run()?.header.editing
  const note = (): string => {
    const lab = labOf(model)
    return guide.words()?.summary ?? (lab === undefined ? '' : noteOf(lab))
  }
  return (
    <div class="setup-head">
      <p class="meta">{note()}</p>
      <div class="row tight">
        <IconButton
          label={words.undo}
          disabled={!editing()?.canUndo}
          onClick={() => void model.undo()}
        >
          <Undo2 size={16} />
        </IconButton>
        <IconButton
          label={words.redo}
          disabled={!editing()?.canRedo}
          onClick={() => void model.redo()}
        >
          <Redo2 size={16} />
        </IconButton>
        <Show when={isEdited(model)}>
          <button
            type="button"
            class="button"
            onClick={() => void openExperiment(model, model.experiment())}
          >
            {words.reset}
          </button>
        </Show>
      </div>
    </div>
  )
}
