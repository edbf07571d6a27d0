import type { SettingValue } from '@lockstep/sim'
import { caveatsOf, type MeasuredVariant, type Spread, spreadOf } from '@lockstep/sim/internal'
import { createMemo, For, Index, type JSX, Show } from 'solid-js'
import { canonical } from '../../app/canonical.ts'
import { useApp } from '../../app/context.ts'
import { createSize } from '../../parts/size.ts'
import { texts, translateMessage } from '../../texts.ts'
import { axisWidth, type Band, heightOf, scaleOf, ValueAxis } from '../figures/axis.tsx'
import type { Editor } from '../form/editor.ts'
import { scenarioIn } from '../compare/rivals.ts'
import { Distribution } from './distribution.tsx'
import { caveatText, metricLabel } from '../form/figure-words.ts'
import type { Chart, LinkedRun, Series, Study, Variation } from './variation.ts'
import { amount, labelOf, valueText, words } from '../form/words.ts'

/** The runs of one value in one series. */
interface Point {
  readonly series: Series
  readonly value: SettingValue
  readonly runs: readonly LinkedRun[]
  readonly spread: Spread | undefined
}

interface ResultsProps {
  study: Study
  metric: string
  points: readonly Point[]
  open: (point: Point) => void
}

const chartHeight = 196

/** The runs of a variation, as a chart of one figure and a table of the main ones. */
export function VaryResults(props: {
  editor: Editor
  variation: Variation
  study: Study
  metric: string
  chart: Chart | undefined
}): JSX.Element {
  const { model, view } = useApp()
  const { editor } = props
  const points = createMemo(() =>
    props.study.plan.values.flatMap((value) =>
      props.study.series.map((series): Point => {
        const runs = series.runs.filter((run) => run.value === value)
        return { series, value, runs, spread: spreadOf(runs, props.metric) }
      }),
    ),
  )
  const isOutdated = (): boolean => {
    const { scenario, link } = model.run()?.header ?? {}
    const isOfSeries = (one: Series): boolean =>
      canonical(one.scenario) === canonical(scenario) || one.runs.some((run) => run.link === link)
    return !props.study.series.some(isOfSeries) && !isPartial()
  }
  const isPartial = (): boolean => props.study.isCompared && props.study.series.length === 1
  /** Opens a run, and gives the other side of a comparison the same value and seed. The open run is always B. */
  const open = async ({ series, value, runs, spread }: Point): Promise<void> => {
    // A run that went wrong matters more than the median one.
    const run =
      runs.find(({ verdict }) => verdict !== 'holds') ??
      runs.find(({ seed }) => seed === spread?.seed) ??
      runs[0]
    const scenario = scenarioIn(run?.link)
    if (run === undefined || scenario === undefined) return
    const { isCompared, plan, series: all } = props.study
    const isKept = isCompared && series.title.startsWith('A')
    const twin = all
      .find((one) => one !== series)
      ?.runs.find((one) => one.value === value && one.seed === run.seed)
    const versus = twin?.link ?? (isKept ? model.run()?.header.link : view.study().versus)
    const { at } = model.player.moment
    // An edit can be undone, so it is better than opening the run anew.
    const isOpened =
      !isCompared && !isOutdated()
        ? await editor.edit({ do: 'set', values: { seed: run.seed, [plan.setting]: value } }, at)
        : await model.open(scenario, undefined, at)
    if (isOpened) view.setStudy({ versus })
    if (isOpened && isKept) props.variation.swap()
  }
  return (
    <div class="vary-results" data-testid="variation" data-state={props.study.state}>
      <Show
        when={props.chart === 'distribution'}
        fallback={<Ranges {...props} points={points()} open={(point) => void open(point)} />}
      >
        <Distribution metric={props.metric} curves={curvesOf(props.study, points())} />
      </Show>
      <div class="vary-table">
        <Table {...props} points={points()} open={(point) => void open(point)} />
        <p class="meta">
          {legendOf(props.study)} {words.vary.caption}{' '}
          {props.study.state === 'cancelled' ? words.vary.cancelled : ''}{' '}
          {isOutdated() ? words.vary.outdated : ''}
        </p>
      </div>
    </div>
  )
}

function curvesOf(
  study: Study,
  points: readonly Point[],
): readonly { name: string; runs: readonly LinkedRun[] }[] {
  return points.map((point) => ({ name: pointName(study, point), runs: point.runs }))
}

function Ranges(props: ResultsProps): JSX.Element {
  const [size, watch] = createSize()
  const values = (): readonly SettingValue[] => props.study.plan.values
  const band = createMemo((): Band => {
    const ends = props.points.flatMap(({ spread }) => (spread ? [spread.min, spread.max] : []))
    return { top: 24, height: chartHeight - 64, scale: scaleOf(ends, true) }
  })
  const step = (): number => Math.max(1, size().width - axisWidth) / values().length
  const x = (value: SettingValue): number => axisWidth + step() * (values().indexOf(value) + 0.5)
  const shift = ({ series }: Point): number =>
    12 * (props.study.series.indexOf(series) - (props.study.series.length - 1) / 2)
  const scenario = () => props.study.series.at(-1)?.scenario
  return (
    <div ref={watch} class="vary-chart">
      <svg
        class="figure-chart"
        width={size().width}
        height={chartHeight}
        role="group"
        aria-label={metricLabel(props.metric)}
      >
        <ValueAxis band={band()} width={size().width} title={metricLabel(props.metric)} />
        <g class="axis">
          <For each={values().filter((_, index) => index % Math.ceil(48 / step()) === 0)}>
            {(value) => (
              <text x={x(value)} y={chartHeight - 22} text-anchor="middle">
                {valueText(props.study.setting, value)}
              </text>
            )}
          </For>
          <Show when={scenario()}>
            {(varied) => (
              <text class="title" x={size().width} y={chartHeight - 5} text-anchor="end">
                {labelOf(props.study.setting, varied())}
              </text>
            )}
          </Show>
        </g>
        <Index each={props.points}>
          {(point) => (
            <Show when={point().spread}>
              {(spread) => (
                <Marker
                  {...props}
                  point={point()}
                  spread={spread()}
                  band={band()}
                  x={x(point().value) + shift(point())}
                />
              )}
            </Show>
          )}
        </Index>
      </svg>
    </div>
  )
}

/**
 * The median on its range. A of a comparison is hollow, and a cross marks a value with a run that does not hold.
 * An arrowhead marks a time without an end, and an exclamation mark a caveat in the table.
 */
function Marker(
  props: ResultsProps & { point: Point; spread: Spread; band: Band; x: number },
): JSX.Element {
  const y = (value: number): number => heightOf(props.band, value)
  const label = (): string =>
    words.vary.open(pointName(props.study, props.point), boundText(props.spread, 'median'))
  return (
    <g
      class="marker"
      classList={{ hollow: props.point.series !== props.study.series.at(-1) }}
      data-verdict={worstOf(props.point.runs)}
      role="button"
      tabindex={0}
      aria-label={label()}
      transform={`translate(${props.x} 0)`}
      onClick={() => props.open(props.point)}
      onKeyDown={(event) => {
        if (event.key !== 'Enter' && event.key !== ' ') return
        event.preventDefault()
        event.stopPropagation()
        props.open(props.point)
      }}
    >
      <title>{label()}</title>
      <line y1={y(props.spread.min)} y2={y(props.spread.max)} />
      <circle class="reach" cy={y(props.spread.median)} r={12} />
      <circle cy={y(props.spread.median)} r={4.5} />
      <Show when={props.spread.unended}>
        <path d={`M-4 ${y(props.spread.max) - 5}l4 -5l4 5`} />
      </Show>
      <Show when={caveatText(caveatsOf(props.point.runs))}>
        <text x={7} y={y(props.spread.median) + 5}>
          !
        </text>
      </Show>
      <Show when={worstOf(props.point.runs) !== 'holds'}>
        <text y={y(props.spread.median) - 9} text-anchor="middle">
          ×
        </text>
      </Show>
    </g>
  )
}

function Table(props: ResultsProps): JSX.Element {
  const columns = (): string[] => {
    const isKnown = (path: string): boolean =>
      props.points.some(({ runs }) => runs.some(({ metrics }) => typeof metrics[path] === 'number'))
    const usual = [
      'answersPerSecond',
      'longestOutage.ms',
      'leaderless.ms',
      'leaderChanges',
      'messages.perOperation',
    ]
    return usual.filter((path) => path !== props.metric && isKnown(path))
  }
  return (
    <table class="figure-table">
      <thead>
        <tr>
          <td />
          <For each={[props.metric, ...columns()]}>
            {(path) => <th scope="col">{metricLabel(path)}</th>}
          </For>
          <th scope="col">{words.figures.notAnswered}</th>
          <th scope="col">{words.figures.verdict}</th>
        </tr>
      </thead>
      <tbody>
        <Index each={props.points}>
          {(point) => <Row {...props} point={point()} columns={columns()} />}
        </Index>
      </tbody>
    </table>
  )
}

function Row(props: ResultsProps & { point: Point; columns: readonly string[] }): JSX.Element {
  const runs = (): readonly MeasuredVariant[] => props.point.runs
  const sum = (path: string): number =>
    runs().reduce((total, { metrics }) => total + (metrics[path] ?? 0), 0)
  const worst = () => worstOf(runs())
  const refusal = () => props.point.series.refusals.get(props.point.value)
  return (
    <tr>
      <th scope="row">
        <button
          type="button"
          class="link"
          disabled={runs().length === 0}
          onClick={() => props.open(props.point)}
        >
          {pointName(props.study, props.point)}
        </button>
      </th>
      <Show
        when={refusal()}
        fallback={
          <>
            <td>
              {boundText(props.point.spread, 'median')}{' '}
              <span class="meta">{rangeText(props.point)}</span>
            </td>
            <For each={props.columns}>
              {(path) => <td>{medianText(spreadOf(runs(), path))}</td>}
            </For>
            <td>
              {words.figures.outOf(sum('total.count') - sum('total.answered'), sum('total.count'))}
            </td>
            <td data-verdict={runs().length === 0 ? 'none' : worst()}>
              {runs().length === 0
                ? '–'
                : words.vary.verdicts(
                    texts.verdict[worst()],
                    runs().filter(({ verdict }) => verdict === worst()).length,
                    runs().length,
                  )}
              <Show when={caveatText(caveatsOf(runs()))}>
                {(caveat) => <span class="caveat">{caveat()}</span>}
              </Show>
            </td>
          </>
        }
      >
        {(why) => (
          <td class="refused" colSpan={props.columns.length + 3}>
            {translateMessage(why())}
          </td>
        )}
      </Show>
    </tr>
  )
}

function legendOf({ isCompared, series: [one, other] }: Study): string {
  if (!isCompared || one === undefined) return ''
  return other === undefined ? words.vary.only(one.title) : `○ ${one.title}  ● ${other.title}.`
}

function rangeText({ spread, runs }: Point): string {
  const missing = spread?.missing ?? runs.length
  const range =
    spread !== undefined && spread.min < spread.max
      ? `${boundText(spread, 'min')} – ${boundText(spread, 'max')}`
      : ''
  const unended = spread?.unended ? words.vary.unended(spread.unended.runs) : ''
  return words.list(
    [range, unended, missing > 0 ? words.vary.missing(missing) : ''].filter(Boolean),
  )
}

function boundText(spread: Spread | undefined, key: 'min' | 'median' | 'max'): string {
  return `${spread?.unended?.lowerBounds.includes(key) ? '≥ ' : ''}${amount(spread?.[key])}`
}

/** A median without its range still says how many of its times had no end. */
function medianText(spread: Spread | undefined): JSX.Element {
  return (
    <>
      {boundText(spread, 'median')}
      <Show when={spread?.unended}>
        {(unended) => <span class="caveat">{words.vary.unended(unended().runs)}</span>}
      </Show>
    </>
  )
}

function pointName({ setting, isCompared }: Study, point: Point): string {
  const placement = setting.name === 'nodes' ? point.runs[0]?.placement.join(' + ') : ''
  const value = valueText(setting, point.value) + (placement ? ` (${placement})` : '')
  return isCompared ? `${point.series.title}, ${value}` : value
}

function worstOf(runs: readonly MeasuredVariant[]): MeasuredVariant['verdict'] {
  return (
    (['violated', 'unknown'] as const).find((is) => runs.some(({ verdict }) => verdict === is)) ??
    'holds'
  )
}
