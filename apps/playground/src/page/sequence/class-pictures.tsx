import type { ClassPicture, Relation } from '@lockstep/patterns/lab'
import { createMemo, createSignal, For, type JSX, onCleanup, onMount, Show } from 'solid-js'
import type { TracedRun } from '../run/traced-run.ts'
import { translateCaption, texts } from '../texts.ts'
import { arrangePicture, type Box, type Link, shownMethods } from './picture-layout.ts'

const betweenPx = 16
const pictureMinPx = 170

/** A class diagram for each design, side by side if they fit. */
export function ClassPictures(props: { run: TracedRun }): JSX.Element {
  let box!: HTMLDivElement
  const [availablePx, setAvailablePx] = createSignal(0)
  onMount(() => {
    const sizes = new ResizeObserver(() => setAvailablePx(box.clientWidth))
    sizes.observe(box)
    onCleanup(() => sizes.disconnect())
  })
  const width = (): number => {
    const count = props.run.pictures.length
    const share = Math.floor((availablePx() - betweenPx * (count - 1)) / count)
    return share >= pictureMinPx ? share : availablePx()
  }
  const kinds = (): readonly Relation['kind'][] => [
    ...new Set(props.run.pictures.flatMap(({ relations }) => relations.map(({ kind }) => kind))),
  ]
  return (
    <div
      class="class-pictures"
      role="group"
      aria-label={texts.sequence.pictures}
      ref={(element) => {
        box = element
      }}
    >
      <Show when={availablePx() > 0}>
        <div class="designs">
          <For each={props.run.pictures}>
            {(picture) => <Picture picture={picture} width={width()} />}
          </For>
        </div>
      </Show>
      <ul class="line-kinds" aria-hidden="true">
        <For each={kinds()}>{(kind) => <LineKind kind={kind} />}</For>
      </ul>
    </div>
  )
}

function Picture(props: { picture: ClassPicture; width: number }): JSX.Element {
  const layout = createMemo(() => arrangePicture(props.picture, props.width))
  return (
    <figure class="class-picture">
      <Show when={props.picture.title !== ''}>
        <figcaption>{translateCaption(props.picture.title, props.picture.id)}</figcaption>
      </Show>
      <svg width={layout().width} height={layout().height} aria-hidden="true">
        <For each={layout().links}>{(link) => <Line kind={link.kind} points={link.points} />}</For>
        <For each={layout().boxes}>{(type) => <TypeBox type={type} />}</For>
      </svg>
      <ul class="sr-only" aria-label={texts.sequence.relations}>
        <For each={props.picture.relations}>
          {({ from, kind, to }) => <li>{texts.sequence.relation(from, kind, to)}</li>}
        </For>
      </ul>
    </figure>
  )
}

function LineKind(props: { kind: Relation['kind'] }): JSX.Element {
  return (
    <li>
      <svg width="34" height="12">
        <Line
          kind={props.kind}
          points={[
            [1, 6],
            [33, 6],
          ]}
        />
      </svg>
      {texts.sequence.kinds[props.kind]}
    </li>
  )
}

function TypeBox(props: { type: Box }): JSX.Element {
  const { x, y, width, height, name, kind } = props.type
  const named = kind !== 'class' && kind !== 'actor'
  const middle = x + width / 2
  const under = y + (named ? 40 : 26)
  return (
    <g class="type" data-kind={kind}>
      <rect x={x} y={y} width={width} height={height} rx={3} />
      <text class="name" x={middle} y={y + 17}>
        {name}
      </text>
      <Show when={named}>
        <text class="kind" x={middle} y={y + 31}>
          {kind}
        </text>
      </Show>
      <Show when={props.type.methods.length > 0}>
        <line x1={x} x2={x + width} y1={under} y2={under} />
      </Show>
      <For each={shownMethods(props.type)}>
        {(method, i) => (
          <text class="method" x={x + 10} y={under + 15 + i() * 16}>
            {method === '…' ? method : `${method}()`}
          </text>
        )}
      </For>
    </g>
  )
}

/**
 * The arrows of class diagrams: a hollow triangle for 'is', a diamond for 'has', an open arrow for
 * 'uses'.
 */
function Line(props: { kind: Relation['kind']; points: Link['points'] }): JSX.Element {
  const pathData = (): string => `M${props.points.map((point) => point.join(' ')).join('L')}`
  /** Positions an arrowhead at one end of the line, along the nearest segment. */
  const at = (end: number, before: number): string => {
    const [x, y] = props.points.at(end) ?? [0, 0]
    const [fromX, fromY] = props.points.at(before) ?? [0, 0]
    const angle = (Math.atan2(y - fromY, x - fromX) * 180) / Math.PI
    return `translate(${x} ${y}) rotate(${angle})`
  }
  const inherits = (): boolean => props.kind === 'extends' || props.kind === 'implements'
  return (
    <g class="relation" data-kind={props.kind}>
      <path class="connector" d={pathData()} />
      <Show when={props.kind === 'has'}>
        <path class="solid" d="M0 0l-6 -3.5l-6 3.5l6 3.5Z" transform={at(0, 1)} />
      </Show>
      <Show when={inherits()}>
        <path class="hollow" d="M0 0l-9 -5v10Z" transform={at(-1, -2)} />
      </Show>
      <Show when={!inherits()}>
        <path class="open" d="M-7 -4L0 0L-7 4" transform={at(-1, -2)} />
      </Show>
    </g>
  )
}
