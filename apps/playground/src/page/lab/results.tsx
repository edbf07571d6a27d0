import { createMemo, type JSX, Show } from 'solid-js'
import { useApp } from '../app/context.ts'
import { focusIds } from '../app/focus.ts'
import { CentreState } from '../parts/centre-state.tsx'
import { SequenceTimeline } from '../sequence/sequence-timeline.tsx'
import { TracedPictures } from '../sequence/traced-pictures.tsx'
import { ComparedStages } from './compare/compared-stages.tsx'
import type { Comparison } from './compare/comparison.ts'
import { Drawer } from './drawer.tsx'
import type { Editor } from './form/editor.ts'
import { Starting } from './live/starting.tsx'
import { PastNotice } from './player/past-notice.tsx'
import { RunProgress } from './run-progress.tsx'
import { Sentence } from './sentence/sentence.tsx'
import { Side } from './side.tsx'
import { LabStage } from './stage/lab-stage.tsx'
import { VerdictLine } from './verdict-line.tsx'

/** The sentence and the stage, with the client at their side and the open instrument below. */
export function Results(props: {
  editor: Editor
  source: Editor
  comparison: Comparison
}): JSX.Element {
  const { model, view } = useApp()
  const { editor, comparison } = props
  const isCompared = createMemo(() => comparison.runs().length > 1)
  /** The form's answer stands beside the stage. A lesson's few operations and a design's verdict need none. */
  const hasCard = createMemo(
    () =>
      view.isSetupOpen() &&
      view.isWide() &&
      editor.scenario() !== undefined &&
      (model.experiment() === undefined || editor.scenario()?.load !== undefined) &&
      editor.form()?.design === undefined &&
      !isCompared(),
  )
  return (
    <main class="lab-results">
      <div class="lab-top">
        <div id={focusIds.stage} class="lab-centre">
          <div class="lab-head">
            <Show
              when={!isCompared() && model.recording.starting() === undefined}
              fallback={<Starting />}
            >
              <Sentence />
            </Show>
            <VerdictLine editor={editor} comparison={comparison} />
            <RunProgress editor={editor} />
          </div>
          <Show when={isCompared()} fallback={<Stage />}>
            <ComparedStages comparison={comparison} />
          </Show>
          <Show when={model.traced()}>{(run) => <SequenceTimeline run={run()} />}</Show>
        </div>
        <Side comparison={comparison} hasCard={hasCard()} />
      </div>
      <Show when={model.run()}>
        <Drawer {...props} hasCard={hasCard()} />
      </Show>
    </main>
  )
}

function Stage(): JSX.Element {
  const { model } = useApp()
  return (
    <div class="lab-stage" data-testid="lab-stage">
      <Show when={model.run()}>{(run) => <LabStage run={run()} />}</Show>
      <Show when={model.traced()}>{(run) => <TracedPictures run={run()} />}</Show>
      <CentreState />
      <PastNotice />
    </div>
  )
}
