import type { SequenceDiagram, Step } from '@lockstep/patterns/lab'
import {
  createEffect,
  createMemo,
  createSignal,
  For,
  type JSX,
  on,
  onCleanup,
  onMount,
  Show,
} from 'solid-js'
import { useApp } from '../app/context.ts'
import { translateCaption, texts } from '../texts.ts'
import { CallList } from './call-list.tsx'
import { type Arrow, arrangeSequence, arrowOf, extentOf, type SequenceLayout } from './layout.ts'
import type { TracedRun } from '../run/traced-run.ts'
import { stepText } from '../run/step-text.ts'

const activationPx = 8
/** How far the band of a step reaches below its arrow. */
const belowPx = 7

/** The sequence diagram of a traced run, as far as it has been played. The list of calls says the same as text. */
export function Sequence(props: { run: TracedRun }): JSX.Element {
  const { model } = useApp()
  let box!: HTMLDivElement
  const [availablePx, setAvailablePx] = createSignal(0)
  const [height, setHeight] = createSignal(0)
  const layout = createMemo(() => arrangeSequence(props.run.diagram, availablePx(), height()))
  const row = (): number => model.player.shown().row
  onMount(() => {
    const sizes = new ResizeObserver(() => {
      setAvailablePx(box.clientWidth)
      setHeight(box.clientHeight)
    })
    sizes.observe(box)
    onCleanup(() => sizes.disconnect())
  })
  createEffect(on([row, layout], ([now, placed]) => keepInView(box, props.run, placed, now)))
  return (
    <div
      class="sequence"
      ref={(element) => {
        box = element
      }}
      data-testid="sequence"
    >
      <CallList run={props.run} row={row()} />
      <Heads run={props.run} layout={layout()} row={row()} />
      <svg width={layout().width} height={layout().height} aria-hidden="true">
        <For each={[...layout().columns]}>
          {([, x]) => <line class="lifeline" x1={x} x2={x} y1={0} y2={layout().height} />}
        </For>
        <Bands run={props.run} layout={layout()} row={row()} />
        <Activations diagram={props.run.diagram} layout={layout()} row={row()} />
        <For each={props.run.diagram.steps.slice(0, row() + 1)}>
          {(step, i) => (
            <StepMark step={step} row={i()} run={props.run} layout={layout()} now={row()} />
          )}
        </For>
      </svg>
    </div>
  )
}

/** Scrolls to the current step. Of a step that is wider than the box, the beginning stays in sight. */
function keepInView(box: HTMLElement, run: TracedRun, layout: SequenceLayout, row: number): void {
  const y = layout.rows[row] ?? 0
  // Nothing is drawn below the current step, so scroll it to the bottom edge.
  const lowest = y + belowPx + 3 - (box.clientHeight - layout.headPx)
  if (y < box.scrollTop + layout.rowPx || box.scrollTop < lowest) box.scrollTop = lowest
  const [left, right] = extentOf(arrowOf(run.diagram, layout, row))
  box.scrollLeft = Math.min(left, Math.max(box.scrollLeft, right - box.clientWidth))
}

function Heads(props: { run: TracedRun; layout: SequenceLayout; row: number }): JSX.Element {
  const here = (name: string): boolean => {
    const step = props.run.diagram.steps[props.row]
    return step !== undefined && step.type !== 'scene' && [step.caller, step.callee].includes(name)
  }
  return (
    <ol
      class="sequence-head"
      style={{ width: `${props.layout.width}px`, height: `${props.layout.headPx}px` }}
      aria-label={texts.sequence.participants}
    >
      <For each={[...props.layout.columns]}>
        {([name, x]) => (
          <li style={{ left: `${x}px` }} classList={{ here: here(name) }}>
            <code>{props.layout.headings.get(name)?.join('\n')}</code>
          </li>
        )}
      </For>
    </ol>
  )
}

/** One band for each step, as a target for the pointer. Only the current band is visible. */
function Bands(props: { run: TracedRun; layout: SequenceLayout; row: number }): JSX.Element {
  const { player } = useApp().model
  return (
    <For each={props.layout.rows}>
      {(y, i) => (
        <rect
          class="band"
          classList={{ now: i() === props.row }}
          x={0}
          y={y - props.layout.rowPx + belowPx / 2}
          width={props.layout.width}
          height={props.layout.rowPx}
          data-step={i()}
          onClick={() => {
            player.pause()
            player.seekRow(i())
          }}
        >
          <title>{i() <= props.row ? stepText(props.run, i()) : ''}</title>
        </rect>
      )}
    </For>
  )
}

function Activations(props: {
  diagram: SequenceDiagram
  layout: SequenceLayout
  row: number
}): JSX.Element {
  return (
    <For each={props.diagram.activations.filter(({ from }) => from <= props.row)}>
      {({ participant, from, to, level }) => {
        const x = (): number =>
          (props.layout.columns.get(participant) ?? 0) + (level - 1) * (activationPx / 2)
        const top = (): number => (props.layout.rows[from] ?? 0) - 3
        const bottom = (): number =>
          (props.layout.rows[Math.min(to, props.row)] ?? 0) +
          (from === to || to > props.row ? 9 : 3)
        return (
          <rect
            class="busy"
            classList={{ now: props.row <= to }}
            x={x()}
            y={top()}
            width={activationPx}
            height={bottom() - top()}
            rx={1.5}
          />
        )
      }}
    </For>
  )
}

function StepMark(props: {
  step: Step
  row: number
  run: TracedRun
  layout: SequenceLayout
  now: number
}): JSX.Element {
  const y = (): number => props.layout.rows[props.row] ?? 0
  const arrow = createMemo(() => arrowOf(props.run.diagram, props.layout, props.row))
  return (
    <g class={`step ${props.step.type}`} classList={{ now: props.row === props.now }}>
      <Show
        when={arrow()}
        fallback={
          <SceneTitle
            title={'title' in props.step ? translateCaption(props.step.title, props.step.id) : ''}
            y={y()}
          />
        }
      >
        {(drawn) => <ArrowMark arrow={drawn()} type={props.step.type} />}
      </Show>
    </g>
  )
}

function SceneTitle(props: { title: string; y: number }): JSX.Element {
  return (
    <>
      <line class="divider" x1={0} x2="100%" y1={props.y + 5} y2={props.y + 5} />
      <text x={14} y={props.y - 1}>
        {props.title}
      </text>
    </>
  )
}

function ArrowMark(props: { arrow: Arrow; type: Step['type'] }): JSX.Element {
  const shaft = (): string => {
    const { from, to, y, loops } = props.arrow
    return loops
      ? `M${from} ${y - 10}h26q5 0 5 5t-5 5H${to}`
      : `M${from} ${y}H${to + (to > from ? -1 : 1)}`
  }
  const head = (): string => {
    const { from, to, y, loops } = props.arrow
    const back = to > from && !loops ? -1 : 1
    if (props.type === 'throw') return `M${to + back * 4} ${y - 4}l8 8m0 -8l-8 8`
    const arrowhead = `M${to + back * 8} ${y - 4}L${to} ${y}L${to + back * 8} ${y + 4}`
    return props.type === 'call' ? `${arrowhead}Z` : arrowhead
  }
  return (
    <>
      <path class="shaft" d={shaft()} />
      <path class="head" d={head()} />
      <text x={props.arrow.label.x} y={props.arrow.y - 7}>
        {props.arrow.label.text}
        <tspan class="returned">{props.arrow.label.answer}</tspan>
      </text>
    </>
  )
}
