import { createMemo, createUniqueId, Index, type JSX } from 'solid-js'
import { epochVariable } from '../../stage/canvas-theme.ts'
import { lanesAltText } from '../alt-text.ts'
import { Participant } from '../participant.tsx'
import { type PictureInput, subjectMark } from '../picture-input.ts'
import { createSize } from '../../parts/size.ts'
import { CaptionTexts, MessageArrow, Ruler } from '../svg-parts.tsx'
import type { Bar } from './bars.ts'
import { drawLanes } from './drawing.ts'
import { areaOf, barPx } from './layout.ts'

const rulerTop = 24

/** A lane over time for each participant. */
export function Lanes(props: { input: PictureInput }): JSX.Element {
  const [size, watch] = createSize()
  const hatch = createUniqueId()
  const drawing = createMemo(() => drawLanes(props.input, size().width, size().height))
  const layout = () => drawing().layout
  const line = (x: number) => ({ x1: x, x2: x, y1: rulerTop, y2: layout().height })
  return (
    <>
      <div class="lanes-room" style={{ height: `${layout().heightMin}px` }} />
      <div class="lanes" classList={{ narrow: layout().isNarrow }} ref={watch} data-testid="lanes">
        <svg
          role="img"
          aria-label={lanesAltText(drawing()).join('; ')}
          width={size().width}
          height={layout().height}
        >
          <pattern
            id={hatch}
            width="7"
            height="7"
            patternUnits="userSpaceOnUse"
            patternTransform="rotate(45)"
          >
            <line class="hatch" y2="7" />
          </pattern>
          <Ruler window={layout().window} x={layout().x} top={rulerTop} bottom={layout().height} />
          <Index each={layout().lanes}>
            {(lane) => (
              <g data-subject={subjectMark(props.input, lane().id)}>
                <rect class="lane-area" data-party={lane().id} {...areaOf(layout(), lane())} />
                <path
                  class="lane"
                  d={`M${layout().left} ${lane().top + barPx / 2}H${layout().right}`}
                />
              </g>
            )}
          </Index>
          <Index each={drawing().bars}>{(bar) => <BarShape bar={bar()} hatch={hatch} />}</Index>
          <Index each={drawing().violations}>
            {(x) => <line class="violation" {...line(x())} />}
          </Index>
          <line class="now" {...line(layout().x(props.input.moment.at))} />
          <Index each={drawing().arrows}>
            {(arrow) => <MessageArrow {...arrow()} path={[arrow().from, arrow().to]} />}
          </Index>
          <CaptionTexts captions={drawing().captions} />
        </svg>
        <Index each={layout().lanes}>
          {(lane) => <Participant participant={lane()} style={{ top: `${lane().top}px` }} />}
        </Index>
      </div>
    </>
  )
}

function BarShape(props: { bar: Bar; hatch: string }): JSX.Element {
  const isHatched = (): boolean => ['paused', 'down', 'partition'].includes(props.bar.look)
  return (
    <rect
      class="bar"
      classList={{ wrong: props.bar.isWrong === true }}
      data-look={props.bar.look}
      x={props.bar.x}
      y={props.bar.y}
      width={props.bar.width}
      height={props.bar.height}
      rx="4"
      style={{
        '--epoch': epochVariable(props.bar.colour),
        fill: isHatched() ? `url(#${props.hatch})` : undefined,
      }}
    >
      <title>{props.bar.title}</title>
    </rect>
  )
}
