import type { Recording, Report } from '@lockstep/grader/internal'
import type { PictureKind } from '@lockstep/sim'
import { createEffect, createMemo, type JSX, on, onCleanup, Show } from 'solid-js'
import type { SimulatedCard } from '../../session/protocol.ts'
import { playCommands } from '../app/commands.ts'
import { type App, AppContext, useApp } from '../app/context.ts'
import { createGuide } from '../app/guide.ts'
import { listenForKeys } from '../app/keys.ts'
import { Model } from '../app/model.ts'
import { PlayerBar } from '../parts/player-bar.tsx'
import { Notices } from '../parts/notices.tsx'
import { Pictures } from '../pictures/pictures.tsx'
import { StepCaption } from '../pictures/step-caption.tsx'
import { findingsOf } from '../run/findings.ts'
import { challengeTexts } from '../app/challenge-texts.ts'
import { texts } from '../texts.ts'
import { windowOf } from './time-window.ts'
import { connectRecording, scenarioOf } from './recorded-session.ts'

/** The run of a report in the area's own pictures, with a player of its own. The children use that player. */
export function Replay(props: {
  report: Pick<Report, 'verdict' | 'note'>
  recording: Recording
  pictures: readonly PictureKind[]
  children?: JSX.Element
}): JSX.Element {
  const { report, recording, pictures } = props
  const outer = useApp()
  const windowMs = windowOf(recording, report.note?.step)
  const card = cardOf(recording, { pictures, windowMs })
  const model = new Model(connectRecording(recording), (own) => void own.open(card.scenario, card))
  const app: App = { ...outer, model, guide: createGuide(model, outer.finished) }
  onCleanup(listenForKeys(() => playCommands(app)))
  onCleanup(() => model.end())
  const run = () => (model.recording.judged() === undefined ? undefined : model.run())
  const violationRow = createMemo(() => {
    const whole = run()
    const verdicts = report.verdict === undefined ? recording.verdicts : [report.verdict]
    return whole && findingsOf(whole, verdicts)[0]?.row
  })
  const callRow = (): number => run()?.trace.step.indexOf(report.note?.step ?? -1) ?? -1
  createEffect(
    on(model.recording.judged, () => {
      const [whole, row] = [run(), violationRow()]
      if (whole === undefined) return
      // Lanes scroll with the cursor. If only the final reads reveal the violation, show its cause instead.
      const endMs = windowMs[0] + (windowMs[1] - windowMs[0]) * 0.82
      const isInView =
        row !== undefined && (pictures[0] !== 'lanes' || whole.timeOf(row) <= windowMs[1] * 1000)
      if (isInView) model.player.pauseAt(row)
      else model.player.seek(endMs * 1000)
    }),
  )
  return (
    <AppContext.Provider value={app}>
      {props.children}
      <section class="replay" aria-label={challengeTexts.run}>
        <div class="row jumps">
          <Show when={callRow() >= 0}>
            <button
              type="button"
              class="link"
              data-testid="to-call"
              onClick={() => model.player.pauseAt(callRow())}
            >
              {challengeTexts.toCall}
            </button>
          </Show>
          <Show when={violationRow() !== undefined}>
            <button
              type="button"
              class="link"
              onClick={() => model.player.pauseAt(violationRow() ?? 0)}
            >
              {texts.verdict.toViolation}
            </button>
          </Show>
        </div>
        <div class="lesson-stage">
          <Show when={model.run()}>{(shown) => <Pictures run={shown()} />}</Show>
          <Notices />
        </div>
        <div class="replay-foot">
          <StepCaption />
          <PlayerBar />
        </div>
      </section>
    </AppContext.Provider>
  )
}

function cardOf(recording: Recording, staging: SimulatedCard['staging']): SimulatedCard {
  return {
    kind: 'simulated',
    id: '',
    area: recording.lab,
    minutes: 0,
    after: [],
    steps: [],
    compare: [],
    expect: { is: 'holds' },
    scenario: scenarioOf(recording),
    staging: { ...staging, ...(recording.cast && { cast: recording.cast }) },
  }
}
