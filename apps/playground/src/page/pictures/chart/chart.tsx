import { createMemo, Index, type JSX } from 'solid-js'
import { epochVariable } from '../../stage/canvas-theme.ts'
import { chartAltText } from '../alt-text.ts'
import type { PictureInput } from '../picture-input.ts'
import { createSize } from '../../parts/size.ts'
import { CaptionTexts, Ruler } from '../svg-parts.tsx'
import { drawChart, marginsPx } from './drawing.ts'

/** Values over time, such as a clock against true time. */
export function Chart(props: { input: PictureInput }): JSX.Element {
  const [size, watch] = createSize()
  const drawing = createMemo(() => drawChart(props.input, size().width, size().height))
  return (
    <div
      class="chart"
      ref={watch}
      data-testid="chart"
      data-subject={props.input.subject?.length ? '' : undefined}
    >
      <svg
        role="img"
        aria-label={chartAltText(drawing()).join('; ')}
        width={size().width}
        height={size().height}
      >
        <Ruler
          window={drawing().window}
          x={drawing().x}
          top={marginsPx.top}
          bottom={size().height}
        />
        <Index each={drawing().levels}>
          {(level) => (
            <g class="tick level" transform={`translate(0 ${level().y})`}>
              <text x={marginsPx.left - 8}>{level().text}</text>
              <line x1={marginsPx.left} x2={size().width} />
            </g>
          )}
        </Index>
        <Index each={drawing().lines}>
          {(line) => (
            <path
              class="series"
              data-look={line().look}
              d={line().path}
              style={{ '--epoch': epochVariable(line().colour) }}
            />
          )}
        </Index>
        <Index each={drawing().dots}>
          {(dot) => (
            <circle
              classList={{ wrong: dot().isWrong }}
              cx={dot().x}
              cy={dot().y}
              r="5"
              style={{ '--epoch': epochVariable(dot().colour) }}
            />
          )}
        </Index>
        <CaptionTexts captions={drawing().captions} />
      </svg>
    </div>
  )
}
