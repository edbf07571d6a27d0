import type { Run } from '../run/run.ts'
import { strokeCurve } from './draw-links.ts'
import type { Layout } from './geometry.ts'
import { epochColour, type CanvasTheme } from './canvas-theme.ts'
import type { Routes } from './scene.ts'

const haloPx = 24
const haloAlpha = 0.2
const linkPx = 7

/** Highlights the participants and links that the guide refers to. */
export function drawHighlights(
  context: CanvasRenderingContext2D,
  run: Run,
  row: number,
  targets: readonly string[],
  {
    layout,
    routes,
    theme,
  }: { readonly layout: Layout; readonly routes: Routes; readonly theme: CanvasTheme },
): void {
  context.globalAlpha = haloAlpha
  for (const target of targets) {
    const [from = '', to] = target.split('>')
    const summary = run.summaries.after(from, row)
    const colour = epochColour(theme, summary?.colour ?? summary?.epoch)
    const at = layout.nodes.get(from) ?? layout.clients.get(from)
    const route = to === undefined ? undefined : routes.of(from, to)
    if (route !== undefined) {
      context.strokeStyle = colour
      context.lineWidth = linkPx
      strokeCurve(context, route)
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
