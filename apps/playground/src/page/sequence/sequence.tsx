import type { SequenceDiagram, Step } from '@lockstep/patterns/lab'
import { createEffect, createMemo, For, Index, type JSX, Show } from 'solid-js'
import type { Remark } from '../../traced/recording.ts'
import { createSize } from '../parts/size.ts'
import { CallList } from './call-list.tsx'
import { type Arrow, arrangeSequence, arrowOf, extentOf, type SequenceLayout } from './layout.ts'
import { toneOf } from './remarks.tsx'
import { stepText } from './step-text.ts'
import { recordedTexts } from './texts.ts'

const activationPx = 8
/** How far the band of a step reaches below its arrow. */
const belowPx = 7

interface SequenceProps {
  readonly diagram: SequenceDiagram
  /** The last step to draw. */
  readonly row: number
  /** The steps before this one fade. */
  readonly recentFrom: number
  /** Whether the last step is a call whose result is still to come. */
  readonly isPending?: boolean
  readonly remarks?: readonly Remark[]
  readonly seek: (row: number) => void
}

/** A sequence diagram, as far as it has been played. The list of calls says the same as text. */
export function Sequence(props: SequenceProps): JSX.Element {
  let box!: HTMLDivElement
  const [size, watch] = createSize()
  const layout = createMemo(() => arrangeSequence(props.diagram, size().width, size().height))
  const played = createMemo((): SequenceDiagram => {
    const steps = props.diagram.steps.slice(0, props.row + 1)
    const last = steps.at(-1)
    if (props.isPending && last !== undefined && 'answer' in last) {
      const { answer: _answer, ...call } = last
      steps[steps.length - 1] = call
    }
    return { ...props.diagram, steps }
  })
  createEffect(() => keepInView(box, played(), layout(), props.row))
  return (
    <div
      class="sequence"
      role="group"
      aria-label={recordedTexts.views.calls}
      tabindex="0"
      ref={(element) => {
        box = element
        watch(element)
      }}
      data-testid="sequence"
    >
      <CallList diagram={played()} />
      <Heads diagram={played()} layout={layout()} remarks={props.remarks ?? []} />
      <svg width={layout().width} height={layout().height} aria-hidden="true">
        <For each={[...layout().columns]}>
          {([, x]) => <line class="lifeline" x1={x} x2={x} y1={0} y2={layout().height} />}
        </For>
        <Bands diagram={played()} layout={layout()} seek={props.seek} />
        <Activations diagram={props.diagram} layout={layout()} row={props.row} />
        <For each={played().steps}>
          {(step, i) => (
            <g
              class={`step ${step.type}`}
              data-subject={i() === props.row ? '' : undefined}
              classList={{
                now: i() === props.row,
                indirect: (step.type === 'call' || step.type === 'create') && 'isIndirect' in step,
                old: i() < Math.min(props.recentFrom, props.row),
              }}
            >
              <StepMark step={step} row={i()} diagram={played()} layout={layout()} />
            </g>
          )}
        </For>
      </svg>
    </div>
  )
}

/** Scrolls to the current step. Of a step that is wider than the box, the beginning stays in sight. */
function keepInView(
  box: HTMLElement,
  diagram: SequenceDiagram,
  layout: SequenceLayout,
  row: number,
): void {
  const y = layout.rows[row] ?? 0
  // Nothing is drawn below the current step, so scroll it to the bottom edge.
  const lowest = y + belowPx + 3 - (box.clientHeight - layout.headPx)
  if (y < box.scrollTop + layout.rowPx || box.scrollTop < lowest) box.scrollTop = lowest
  const [left, right] = extentOf(arrowOf(diagram, layout, row))
  box.scrollLeft = Math.min(left, Math.max(box.scrollLeft, right - box.clientWidth))
}

function Heads(props: {
  diagram: SequenceDiagram
  layout: SequenceLayout
  remarks: readonly Remark[]
}): JSX.Element {
  const here = (name: string): boolean => {
    const step = props.diagram.steps.at(-1)
    return step !== undefined && step.type !== 'scene' && [step.caller, step.callee].includes(name)
  }
  return (
    <ol
      class="sequence-head"
      classList={{ turned: props.layout.isTurned }}
      style={{ width: `${props.layout.width}px`, height: `${props.layout.headPx}px` }}
      aria-label={recordedTexts.participants}
    >
      <For each={[...props.layout.columns]}>
        {([name, x]) => (
          <li
            style={{ left: `${x}px` }}
            classList={{ here: here(name) }}
            data-tone={toneOf(props.remarks, name)}
          >
            <code>{props.layout.headings.get(name)?.join('\n')}</code>
          </li>
        )}
      </For>
    </ol>
  )
}

/** One band for each step, as a target for the pointer. Only the current band is visible. */
function Bands(props: {
  diagram: SequenceDiagram
  layout: SequenceLayout
  seek: (row: number) => void
}): JSX.Element {
  return (
    <Index each={props.layout.rows}>
      {(y, i) => (
        <rect
          class="band"
          classList={{ now: i === props.diagram.steps.length - 1 }}
          x={0}
          y={y() - props.layout.rowPx + belowPx / 2}
          width={props.layout.width}
          height={props.layout.rowPx}
          data-step={i}
          onClick={() => props.seek(i)}
        >
          <title>{stepText(props.diagram, i)}</title>
        </rect>
      )}
    </Index>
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
  diagram: SequenceDiagram
  layout: SequenceLayout
}): JSX.Element {
  return (
    <Show
      when={arrowOf(props.diagram, props.layout, props.row)}
      fallback={
        <SceneTitle
          title={stepText(props.diagram, props.row)}
          y={props.layout.rows[props.row] ?? 0}
        />
      }
    >
      {(drawn) => <ArrowMark arrow={drawn()} type={props.step.type} />}
    </Show>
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
