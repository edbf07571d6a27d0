import type { Run } from '../run/run.ts'
import { strokeCurve } from './draw-links.ts'
import type { Layout } from './geometry.ts'
import { epochColour, type Ink } from './ink.ts'
import type { Ways } from './scene.ts'

const haloPx = 24
const haloAlpha = 0.2
const linkPx = 7

/** A halo behind each participant, and a band under each link, that the guide speaks of. */
export function drawPointed(
  context: CanvasRenderingContext2D,
  run: Run,
  row: number,
  targets: readonly string[],
  { layout, ways, ink }: { readonly layout: Layout; readonly ways: Ways; readonly ink: Ink },
): void {
  context.globalAlpha = haloAlpha
  for (const target of targets) {
    const [from = '', to] = target.split('>')
    const summary = run.summaries.after(from, row)
    const colour = epochColour(ink, summary?.colour ?? summary?.epoch)
    const at = layout.nodes.get(from) ?? layout.clients.get(from)
    const way = to === undefined ? undefined : ways.of(from, to)
    if (way !== undefined) {
      context.strokeStyle = colour
      context.lineWidth = linkPx
      strokeCurve(context, way)
    } else if (at !== undefined) {
      const radius = layout.nodes.has(from) ? layout.nodeRadius : 0
      context.fillStyle = colour
      context.beginPath()
      context.arc(at.x, at.y, radius + haloPx, 0, 2 * Math.PI)
      context.fill()
    }
  }
  context.globalAlpha = 1
}
