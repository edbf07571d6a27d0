import type { Figures, Interval } from '@lockstep/sim'
import { createMemo, createSignal, createUniqueId, For, Index, type JSX, Show } from 'solid-js'
import { useApp } from '../../app/context.ts'
import { createSize } from '../../parts/size.ts'
import { ticksBetween } from '../../pictures/ticks.ts'
import { speakerOf } from '../../translate-run.ts'
import { axisWidth, type Band, heightOf, scaleOf, ValueAxis } from './axis.tsx'
import type { Column } from '../compare/column.ts'
import { timedNote } from '../form/figure-words.ts'
import { amount, capitalized, milliseconds, moment, words } from '../form/words.ts'

const height = 216
const plotHeight = 66
const rightMargin = 14
const stripHeight = 5
/** More faults are drawn, but not numbered. */
const numberedMax = 9

interface Bands {
  readonly throughput: Band
  readonly latency: Band
}

/** Answers per second and latency over time, with the faults. Compared runs stand side by side, on the same scales. */
export function OverTime(props: {
  columns: readonly Column[]
  /** How many times longer the player's times are than those of the figures. */
  factor?: number
}): JSX.Element {
  const bands = createMemo((): Bands => {
    const all = props.columns.map(({ figures }) => figures)
    const rates = all.flatMap(({ intervals }) => intervals.map((one) => one.answersPerSecond))
    const latencies = all.flatMap(({ intervals }) =>
      intervals.flatMap(({ p50Ms, p99Ms }) => [p50Ms ?? [], p99Ms ?? []].flat()),
    )
    return {
      throughput: { top: 24, height: plotHeight, scale: scaleOf(rates, false) },
      latency: { top: 124, height: plotHeight, scale: scaleOf(latencies, true) },
    }
  })
  return (
    <div class="over-time">
      <Index each={props.columns}>
        {(column) => (
          <figure>
            <Show when={props.columns.length > 1}>
              <figcaption>{column().title}</figcaption>
            </Show>
            <Show
              when={column().figures.total.count > 0}
              fallback={<p class="empty">{words.figures.nothing}</p>}
            >
              <TimeChart
                figures={column().figures}
                run={column().run}
                bands={bands()}
                factor={props.factor ?? 1}
              />
            </Show>
          </figure>
        )}
      </Index>
    </div>
  )
}

/** A run's figures on a horizontal scale. */
interface Plot {
  figures: Figures
  bands: Bands
  /** The position of a time in milliseconds. */
  x: (ms: number) => number
}

function TimeChart(
  props: Pick<Column, 'figures' | 'run'> & { bands: Bands; factor: number },
): JSX.Element {
  const { model } = useApp()
  const [size, watch] = createSize()
  const [chosen, choose] = createSignal<number>()
  const count = (): number => props.figures.intervals.length
  const step = (): number => Math.max(1, size().width - axisWidth - rightMargin) / count()
  const x = (ms: number): number => {
    const { fromMs, intervalMs } = props.figures
    return axisWidth + step() * Math.min(count(), Math.max(0, (ms - fromMs) / intervalMs))
  }
  const interval = (): Interval | undefined => props.figures.intervals[chosen() ?? -1]
  const within = (index: number): number => Math.max(0, Math.min(count() - 1, index))
  const point = (event: MouseEvent & { currentTarget: Element }): void => {
    const { left } = event.currentTarget.getBoundingClientRect()
    choose(within(Math.floor((event.clientX - left - axisWidth) / step())))
  }
  const seek = (): void => {
    model.player.pause()
    model.player.seek(1000 * props.factor * (interval()?.fromMs ?? 0))
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    const by = { ArrowLeft: -1, ArrowRight: 1, Home: -count(), End: count() }[event.key]
    if (by !== undefined) choose(within((chosen() ?? -1) + by))
    else if (event.key === 'Enter') seek()
    else return
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    <div ref={watch} class="time-chart">
      <div
        role="slider"
        tabindex={0}
        aria-label={`${words.tools.time}. ${words.time.keys}`}
        aria-valuemin={0}
        aria-valuemax={count() - 1}
        aria-valuenow={chosen() ?? 0}
        aria-valuetext={readout(props.figures.intervals[chosen() ?? 0])}
        onKeyDown={onKeyDown}
        onPointerMove={point}
        onClick={(event) => {
          point(event)
          seek()
        }}
      >
        <Drawing {...props} x={x} width={size().width} chosen={interval()} />
      </div>
      <Legend {...props} chosen={interval()} />
    </div>
  )
}

function Drawing(
  props: Plot & { width: number; factor: number; chosen: Interval | undefined },
): JSX.Element {
  const { model } = useApp()
  const hatch = createUniqueId()
  const right = (): number => props.width - rightMargin
  const bottom = (): number => props.bands.latency.top + plotHeight
  const cursor = (): number => props.x(model.player.shown().at / 1000 / props.factor)
  return (
    <svg class="figure-chart" width={props.width} height={height} aria-hidden="true">
      <pattern
        id={hatch}
        width="4"
        height="4"
        patternUnits="userSpaceOnUse"
        patternTransform="rotate(45)"
      >
        <line class="hatch" x1="0" x2="0" y1="0" y2="4" />
      </pattern>
      <FaultMarks {...props} bottom={bottom()} />
      <ValueAxis band={props.bands.throughput} width={right()} title={words.time.throughput} />
      <ValueAxis
        band={props.bands.latency}
        width={right()}
        title={words.time[props.bands.latency.scale.isLogarithmic ? 'logarithmic' : 'latency']}
      />
      <Bars {...props} hatch={hatch} />
      <path class="p99" d={lineOf(props, 'p99Ms')} />
      <path class="p50" d={lineOf(props, 'p50Ms')} />
      <g class="axis">
        <For each={ticksBetween(props.figures.fromMs, props.figures.toMs, props.width / 70)}>
          {(ms) => (
            <text x={props.x(ms)} y={bottom() + 14} text-anchor="middle">
              {moment(ms)}
            </text>
          )}
        </For>
        <text class="title" x={right()} y={bottom() + 25} text-anchor="end">
          {words.time[props.factor === 1 ? 'axis' : 'scenarioAxis']}
        </text>
      </g>
      <line class="cursor" x1={cursor()} x2={cursor()} y1={20} y2={bottom()} />
      <Show when={props.chosen}>
        {(chosen) => (
          <rect
            class="chosen"
            x={props.x(chosen().fromMs)}
            width={props.x(chosen().fromMs + props.figures.intervalMs) - props.x(chosen().fromMs)}
            y={20}
            height={bottom() - 20}
          />
        )}
      </Show>
    </svg>
  )
}

/** Answers as solid bars, and a hatched strip below the intervals in which some operations ended otherwise. */
function Bars(props: Plot & { hatch: string }): JSX.Element {
  const y = (count: number): number =>
    heightOf(props.bands.throughput, (1000 * count) / props.figures.intervalMs)
  return (
    <For each={props.figures.intervals}>
      {({ fromMs, answered, count }) => {
        const width = (): number =>
          Math.max(1, props.x(fromMs + props.figures.intervalMs) - props.x(fromMs) - 2)
        return (
          <>
            <rect
              class="answered"
              x={props.x(fromMs) + 1}
              width={width()}
              y={y(answered)}
              height={y(0) - y(answered)}
            />
            <Show when={count > answered}>
              <rect
                class="unanswered"
                fill={`url(#${props.hatch})`}
                x={props.x(fromMs) + 1}
                width={width()}
                y={y(0) + 2}
                height={stripHeight}
              />
            </Show>
          </>
        )
      }}
    </For>
  )
}

/** One step for each interval. An interval without answers is a gap. */
function lineOf({ figures, bands, x }: Plot, key: 'p50Ms' | 'p99Ms'): string {
  const steps = figures.intervals.map((interval, index) => {
    const value = interval[key]
    if (value === null) return ''
    const move = (figures.intervals[index - 1]?.[key] ?? null) === null ? 'M' : 'L'
    const y = heightOf(bands.latency, value)
    return `${move}${x(interval.fromMs)} ${y}H${x(interval.fromMs + figures.intervalMs)}`
  })
  return steps.join('')
}

function FaultMarks(props: Plot & { bottom: number }): JSX.Element {
  return (
    <For each={shownFaults(props.figures)}>
      {({ fromMs, toMs }, index) => (
        <g class="fault-mark">
          <rect
            x={props.x(fromMs)}
            width={props.x(toMs ?? Number.POSITIVE_INFINITY) - props.x(fromMs)}
            y={20}
            height={props.bottom - 20}
          />
          <line x1={props.x(fromMs)} x2={props.x(fromMs)} y1={20} y2={props.bottom} />
          <Show when={index() < numberedMax}>
            <text
              x={props.x(fromMs) + 4 + 9 * sameTime(props.figures, index())}
              y={props.bands.latency.top + 10}
            >
              {index() + 1}
            </text>
          </Show>
        </g>
      )}
    </For>
  )
}

function shownFaults({ faults, fromMs, toMs }: Figures): Figures['faults'] {
  return faults.filter((fault) => fault.fromMs <= toMs && (fault.toMs ?? toMs) >= fromMs)
}

/** How many earlier faults begin at about the same place, so that their numbers stand side by side. */
function sameTime(figures: Figures, index: number): number {
  const faults = shownFaults(figures)
  const at = faults[index]?.fromMs ?? 0
  return faults.slice(0, index).filter(({ fromMs }) => at - fromMs < figures.intervalMs).length
}

function Legend(
  props: Pick<Column, 'figures' | 'run'> & { chosen: Interval | undefined },
): JSX.Element {
  const say = (index: number): string => {
    const [run, fault] = [props.run, shownFaults(props.figures)[index]]
    return run && fault ? `${index + 1}: ${capitalized(speakerOf(run).say(fault.fact))}` : ''
  }
  return (
    <div class="meta">
      <p>
        <span class="key unanswered">{words.time.failed}</span>
        <span class="key p50">p50</span>
        <span class="key p99">p99</span>
        <Show when={timedNote(props.figures)}>
          {(note) => <span class="key fault-key">{note()}</span>}
        </Show>
        <Index each={shownFaults(props.figures).slice(0, numberedMax)}>
          {(_, index) => <span class="key fault-key">{say(index)}</span>}
        </Index>
        <Show when={props.figures.skippedFaults?.length}>
          {(n) => <span class="key fault-key">{words.faults.someSkipped(n())}</span>}
        </Show>
      </p>
      <p data-testid="readout">
        {props.chosen === undefined ? words.time.keys : readout(props.chosen)}
      </p>
    </div>
  )
}

function readout(interval: Interval | undefined): string {
  if (interval === undefined) return ''
  const { fromMs, answersPerSecond, p50Ms, p99Ms, count, answered } = interval
  return words.time.readout(
    moment(fromMs),
    amount(answersPerSecond),
    milliseconds(p50Ms),
    milliseconds(p99Ms),
    count - answered,
  )
}
