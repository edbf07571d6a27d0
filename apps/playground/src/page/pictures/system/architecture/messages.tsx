import { createMemo, Index, type JSX } from 'solid-js'
import { Captions, shortened, widthOf } from '../../../parts/captions.ts'
import type { Moment } from '../../../playback/player.ts'
import type { Run } from '../../../run/run.ts'
import { epochVariable } from '../../../stage/canvas-theme.ts'
import { speakerOf } from '../../../translate-run.ts'
import { CaptionTexts } from '../../svg-parts.tsx'
import { type Curve, partOf, pathOf } from './curves.ts'
import { narrowPx } from './layout.ts'
import { type CardNumbers, drawnMessages } from './traffic.ts'

/** The arrow grows during this share of its time, and then stands. */
const growth = 0.45
/** The share of its way after which a lost message ends. */
const lostAt = 0.6
/** The places of a label along its arrow. Successive messages begin their search at different ones. */
const labelShares = [0.5, 0.3, 0.7] as const
/** Grey is for the links. */
const defaultColour = 5

/** The messages in flight, as coloured arrows with labels that stand still. */
export function Messages(props: {
  run: Run
  moment: Moment
  cards: CardNumbers
  curveOf: (from: number, to: number) => Curve
  width: number
}): JSX.Element {
  const drawn = createMemo(() => {
    const { run, moment, cards, width } = props
    const captions = new Captions(0, width)
    const arrows = drawnMessages(run, moment, cards).map(({ flight, slot, progress }) => {
      const curve = props.curveOf(cards.get(flight.from) ?? 0, cards.get(flight.to) ?? 0)
      const own = [flight.from, flight.to].map((id) => run.colourOf(id, flight.row))
      const colour = flight.glyph?.epoch || own.find((one) => one > 0) || defaultColour
      const text = shortened(speakerOf(run).say(flight.glyph?.label ?? flight.name), width / 2)
      const places = labelShares.map((_, i) => {
        const [, , { x, y }] = partOf(curve, labelShares[(slot + i) % labelShares.length] ?? 0)
        return [x - widthOf(text) / 2, Math.max(8, y - 11)] as const
      })
      // In a narrow box a label would cover the cards.
      if (width >= narrowPx) captions.place({ text, look: 'message', colour }, places)
      const reach = flight.fate === 'delivered' || flight.fate === 'flying' ? 1 : lostAt
      const share = Math.min(reach, 0.05 + progress / growth)
      return { curve: partOf(curve, share), colour, isLost: reach < 1 && share === reach }
    })
    return { arrows, captions: captions.all }
  })
  return (
    <svg class="server-messages" aria-hidden="true">
      <Index each={drawn().arrows}>
        {(arrow) => (
          <g style={{ '--epoch': epochVariable(arrow().colour) }}>
            <path class="shaft" d={pathOf(arrow().curve)} />
            <path
              d={arrow().isLost ? 'M-4 -4L4 4M-4 4L4 -4' : 'M-1 0L-9 4V-4Z'}
              transform={tipOf(arrow().curve)}
            />
          </g>
        )}
      </Index>
      <CaptionTexts captions={drawn().captions} />
    </svg>
  )
}

function tipOf([, control, { x, y }]: Curve): string {
  return `translate(${x} ${y}) rotate(${(Math.atan2(y - control.y, x - control.x) * 180) / Math.PI})`
}
