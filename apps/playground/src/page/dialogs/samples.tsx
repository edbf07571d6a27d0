import type { GlyphShape, Shape } from '@lockstep/sim'
import { type JSX, onMount } from 'solid-js'
import { fitCanvas } from '../stage/canvas.ts'
import { drawNode } from '../stage/draw-nodes.ts'
import type { NodeAppearance } from '../stage/appearance.ts'
import { traceGlyph } from '../stage/glyphs.ts'
import { epochColour, readCanvasTheme } from '../stage/canvas-theme.ts'

const size = { width: 44, height: 44 }

/** A legend icon for a node's role or state. */
export function ShapeSample(props: { shape: Shape | 'down' | 'paused' }): JSX.Element {
  return (
    <Sample
      draw={(context) => {
        const { shape } = props
        const down = shape === 'down'
        const look: NodeAppearance = {
          id: '',
          name: '',
          status: down ? 'down' : shape === 'paused' ? 'paused' : 'up',
          summary: {
            shape: shape === 'down' || shape === 'paused' ? 'circle' : shape,
            role: '',
            note: '',
            epoch: 2,
            ...(shape === 'dotted' ? { votes: { granted: ['a', 'b'], needed: 3 } } : {}),
          },
          role: '',
          note: '',
          timerLeft: undefined,
          unsynced: 0,
          clockOffset: 0,
        }
        drawNode(
          context,
          look,
          {
            ...size,
            nodeRadius: 16,
            nodes: new Map([['', { x: size.width / 2, y: size.height / 2 }]]),
            clients: new Map(),
          },
          readCanvasTheme(),
          { selected: false, hovered: false, bare: true },
        )
      }}
    />
  )
}

/** A legend icon for a message. */
export function GlyphSample(props: { shape: GlyphShape }): JSX.Element {
  return (
    <Sample
      draw={(context) => {
        context.fillStyle = epochColour(readCanvasTheme(), 2)
        context.beginPath()
        traceGlyph(context, props.shape, size.width / 2, size.height / 2, 0, 7)
        context.fill()
      }}
    />
  )
}

function Sample(props: { draw: (context: CanvasRenderingContext2D) => void }): JSX.Element {
  let canvas!: HTMLCanvasElement
  onMount(() => {
    const context = fitCanvas(canvas)
    if (context !== undefined) props.draw(context)
  })
  return (
    <canvas
      ref={(element) => {
        canvas = element
      }}
      aria-hidden="true"
      style={{ width: `${size.width}px`, height: `${size.height}px` }}
    />
  )
}
