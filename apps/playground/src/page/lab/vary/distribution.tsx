import { distributionOf, type MeasuredVariant } from '@lockstep/sim/internal'
import { createMemo, For, Index, type JSX } from 'solid-js'
import { amount, words } from '../form/words.ts'
import { createSize } from '../../parts/size.ts'
import { axisWidth, type Band, heightOf, scaleOf, ValueAxis } from '../figures/axis.tsx'
import { metricLabel } from '../form/figure-words.ts'

/** The runs of one value. */
interface Curve {
  readonly name: string
  readonly runs: readonly MeasuredVariant[]
}

const height = 196
const rightMargin = 20
/** The colours that a light background bears. Dashes tell further curves apart, and serve those who see no colour. */
const colours = [5, 6, 3, 7, 1, 2]
const dashes = ['none', '6 3', '2 2', '8 2 2 2', '12 3']

/** The cumulative distribution of a figure over the seeds, with a curve for each value. */
export function Distribution(props: { curves: readonly Curve[]; metric: string }): JSX.Element {
  const [size, watch] = createSize()
  const band: Band = { top: 24, height: height - 64, scale: scaleOf([100], false) }
  const steps = createMemo(() => props.curves.map(({ runs }) => distributionOf(runs, props.metric)))
  const scale = createMemo(() =>
    scaleOf(
      steps().flatMap((all) => all.map(([value]) => value)),
      true,
    ),
  )
  const right = (): number => Math.max(axisWidth + 1, size().width - rightMargin)
  const x = (value: number): number => axisWidth + (right() - axisWidth) * scale().share(value)
  const pathOf = (index: number): string => {
    const rises = steps()[index]?.map(
      ([value, share]) => `H${x(value)}V${heightOf(band, 100 * share)}`,
    )
    return `M${axisWidth} ${heightOf(band, 0)}${rises?.join('') ?? ''}H${right()}`
  }
  return (
    <div ref={watch} class="vary-chart" data-testid="distribution">
      <svg
        class="figure-chart"
        width={size().width}
        height={height}
        role="img"
        aria-label={`${words.vary.charts.distribution}: ${metricLabel(props.metric)}`}
      >
        <ValueAxis band={band} width={right()} title={words.vary.cumulative} />
        <g class="axis">
          <For each={scale().ticks}>
            {(tick) => (
              <text x={x(tick)} y={height - 22} text-anchor="middle">
                {amount(tick)}
              </text>
            )}
          </For>
          <text class="title" x={right()} y={height - 5} text-anchor="end">
            {metricLabel(props.metric)}
          </text>
        </g>
        <Index each={props.curves}>
          {(_, index) => <path class="curve" d={pathOf(index)} style={strokeOf(index)} />}
        </Index>
      </svg>
      <p class="meta">
        <Index each={props.curves}>
          {(curve, index) => (
            <span class="curve-key">
              <svg width="22" height="8" aria-hidden="true">
                <path class="curve" d="M0 4H22" style={strokeOf(index)} />
              </svg>
              {curve().name}
            </span>
          )}
        </Index>
      </p>
    </div>
  )
}

function strokeOf(index: number): JSX.CSSProperties {
  return {
    stroke: `var(--epoch-${colours[index % colours.length]})`,
    'stroke-dasharray': dashes[index % dashes.length] ?? 'none',
  }
}
