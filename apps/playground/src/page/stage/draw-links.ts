import type { Run } from '../run/run.ts'
import { type Link, linkKey, healthyLink } from '../run/states.ts'
import { texts } from '../texts.ts'
import { type Curve, cutCurve, headingOn, pointOn } from './geometry.ts'
import type { CanvasTheme } from './canvas-theme.ts'
import { gateAt, type Route } from './scene.ts'

const gapPx = 11

/** Draws the links that carry messages, and those with faults. The `hovered` one stands out. */
export function drawLinks(
  context: CanvasRenderingContext2D,
  run: Run,
  row: number,
  routes: readonly Route[],
  theme: CanvasTheme,
  hovered: Route | undefined,
): void {
  const special: (readonly [route: Route, link: Link, isHovered: boolean])[] = []
  context.strokeStyle = theme.line
  context.lineWidth = 1
  context.beginPath()
  for (const route of routes) {
    const link = run.states.link(route.from, route.to, row)
    const isHovered = hovered?.from === route.from && hovered.to === route.to
    if (link !== healthyLink || isHovered) special.push([route, link, isHovered])
    else if (run.flights.links.has(linkKey(route.from, route.to))) traceCurve(context, route.curve)
  }
  context.stroke()
  for (const [route, link, isHovered] of special) {
    context.strokeStyle = isHovered ? theme.text2 : link.cut || link.held ? theme.text3 : theme.line
    context.lineWidth = isHovered ? 1.5 : 1
    if (link.cut) {
      const back = run.states.link(route.to, route.from, row)
      drawCut(context, route.curve, !back.cut, isHovered ? theme.text : theme.text2)
    } else strokeCurve(context, route.curve)
    if (link.held) drawGate(context, route.curve, theme)
    drawLinkFaults(context, link, route.curve, theme)
  }
}

function traceCurve(context: CanvasRenderingContext2D, { from, control, to }: Curve): void {
  context.moveTo(from.x, from.y)
  context.quadraticCurveTo(control.x, control.y, to.x, to.y)
}

/** Strokes a curve. */
export function strokeCurve(context: CanvasRenderingContext2D, curve: Curve): void {
  context.beginPath()
  traceCurve(context, curve)
  context.stroke()
}

/** A gap with a slash. If only one direction is cut, an arrow shows which. */
function drawCut(
  context: CanvasRenderingContext2D,
  curve: Curve,
  oneWay: boolean,
  slash: string,
): void {
  const length = Math.hypot(curve.to.x - curve.from.x, curve.to.y - curve.from.y) || 1
  const gap = Math.min(0.2, gapPx / length)
  context.setLineDash([4, 4])
  strokeCurve(context, cutCurve(curve, 0, 0.5 - gap))
  strokeCurve(context, cutCurve(curve, 0.5 + gap, 1))
  context.setLineDash([])
  const middle = pointOn(curve, 0.5)
  const heading = headingOn(curve, 0.5)
  const tilt = heading + Math.PI / 3
  context.strokeStyle = slash
  context.lineWidth = 2
  context.beginPath()
  context.moveTo(middle.x - 8 * Math.cos(tilt), middle.y - 8 * Math.sin(tilt))
  context.lineTo(middle.x + 8 * Math.cos(tilt), middle.y + 8 * Math.sin(tilt))
  if (oneWay) {
    const tip = pointOn(curve, 0.5 - gap)
    for (const side of [-1, 1]) {
      const barb = heading + Math.PI + side * 0.5
      context.moveTo(tip.x, tip.y)
      context.lineTo(tip.x + 8 * Math.cos(barb), tip.y + 8 * Math.sin(barb))
    }
  }
  context.stroke()
}

/** Two bars across a held link, like those of a paused node. */
function drawGate(context: CanvasRenderingContext2D, curve: Curve, theme: CanvasTheme): void {
  const { x, y } = pointOn(curve, gateAt)
  context.save()
  context.translate(x, y)
  context.rotate(headingOn(curve, gateAt))
  context.fillStyle = theme.text
  for (const offset of [0, 5]) context.fillRect(offset, -7, 2.5, 14)
  context.restore()
}

/** Writes beside a link how slow or lossy it is. */
function drawLinkFaults(
  context: CanvasRenderingContext2D,
  link: Link,
  curve: Curve,
  theme: CanvasTheme,
): void {
  const notes: string[] = []
  if (link.slow > 0) notes.push(texts.stage.slow(link.slow))
  if (link.lose > 0) notes.push(texts.stage.lossy(link.lose))
  if (notes.length === 0) return
  const text = notes.join(' · ')
  const { x, y } = pointOn(curve, 0.32)
  context.font = `11px ${theme.mono}`
  context.textAlign = 'center'
  context.textBaseline = 'middle'
  const width = context.measureText(text).width + 8
  context.fillStyle = theme.background
  context.fillRect(x - width / 2, y - 8, width, 16)
  context.fillStyle = theme.text2
  context.fillText(text, x, y)
}
