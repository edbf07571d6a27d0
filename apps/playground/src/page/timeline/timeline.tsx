import { createEffect, createMemo, createSignal, type JSX, on, Show } from 'solid-js'
import { useApp } from '../app/context.ts'
import { findingsIn } from '../app/findings.ts'
import type { Model } from '../app/model.ts'
import { PaintedCanvas } from '../parts/painted-canvas.tsx'
import { Tooltip, type PositionedTip } from './tooltip.tsx'
import { texts } from '../texts.ts'
import { Chart } from './chart.ts'
import { Scrubber } from './scrubber.tsx'
import { TimelineHead } from './timeline-head.tsx'

/** The whole run with its roles, faults and marks, and on request its messages in space and time. */
export function Timeline(): JSX.Element {
  const { model, view } = useApp()
  const { player, frames } = model
  const chart = new Chart()
  const [tip, setTip] = createSignal<PositionedTip>()
  let revision = 0
  const findings = createMemo(() => findingsIn(model))
  createEffect(
    on([model.run, findings], () => {
      revision++
    }),
  )
  createEffect(on([findings, view.spaceTime], () => frames.request()))
  createEffect(
    on(view.shownTime, (range) => {
      if (range === undefined) return
      // The request may come before the first frame, which would set the range.
      chart.window.setRange(model.run()?.start ?? 0, runEnd(model))
      chart.window.show(...range)
      frames.request()
    }),
  )
  const paint = (canvas: HTMLCanvasElement): void => {
    const run = model.run()
    if (run === undefined) return
    const selection = model.selection()
    chart.draw(canvas, {
      run,
      revision,
      moment: player.moment,
      end: runEnd(model),
      findings: findings(),
      messages: view.spaceTime(),
      selectedRow: selection?.kind === 'message' ? selection.row : undefined,
      operation: selection?.kind === 'operation' ? selection.id : undefined,
    })
  }
  return (
    <section class="timeline" aria-label={texts.line.label}>
      <TimelineHead window={chart.window} />
      <div class="timeline-body">
        <PaintedCanvas paint={paint} recolour={() => chart.recolour()} />
        <Scrubber
          surface={chart}
          end={() => runEnd(model)}
          valueText={() => texts.line.valueText(player.shown().at, runEnd(model))}
          showTip={setTip}
        />
        <Show when={tip()}>{(tooltip) => <Tooltip tooltip={tooltip()} />}</Show>
      </div>
    </section>
  )
}

/** The run's end time. While it is still executing, the end that its scenario plans. */
function runEnd(model: Model): number {
  const run = model.run()
  if (run === undefined) return 1
  const { world, scenario } = run.header
  if (world === 'live' || model.recording.judged() !== undefined)
    return Math.max(run.trace.end, model.player.moment.at)
  return Math.max(run.trace.end, (scenario.healMs + scenario.quietMs) * 1000)
}
