import type { JSX } from 'solid-js'
import { useApp } from '../app/context.ts'
import { PaintedCanvas } from '../parts/painted-canvas.tsx'
import { Scrubber } from '../timeline/scrubber.tsx'
import { TimelineHead } from '../timeline/timeline-head.tsx'
import { texts } from '../texts.ts'
import { CallChart } from './call-chart.ts'
import { followCursor } from './follow-cursor.ts'
import type { TracedRun } from '../run/traced-run.ts'

/** The timeline of a traced run in the Lab. */
export function SequenceTimeline(props: { run: TracedRun }): JSX.Element {
  const { player } = useApp().model
  const chart = new CallChart()
  followCursor(() => props.run)
  return (
    <section class="timeline panel" aria-label={texts.line.label}>
      <TimelineHead window={chart.window} />
      <div class="timeline-body">
        <PaintedCanvas
          paint={(canvas) => chart.draw(canvas, props.run, player.moment)}
          recolour={() => chart.recolour()}
        />
        <Scrubber
          surface={chart}
          end={() => props.run.end}
          valueText={() => texts.sequence.stepOf(player.shown().row + 1, props.run.length)}
          showTip={() => undefined}
        />
      </div>
    </section>
  )
}
