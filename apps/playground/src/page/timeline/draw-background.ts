import type { Shape } from '@lockstep/sim'
import type { Span } from '../run/spans.ts'
import type { Role } from '../run/roles.ts'
import { epochColour, type CanvasTheme } from '../stage/canvas-theme.ts'
import { texts } from '../texts.ts'
import { cutHeight, type RowLayout, type TimelineContent } from './lanes.ts'
import { type Scale, tickPositions, ticks, toX } from './scale.ts'

const tickSpacingPx = 110
const namePaddingPx = 8

/** Draws axis, phases, faults, lanes, marks and violations. */
export function drawBackground(
  context: CanvasRenderingContext2D,
  content: TimelineContent,
  scale: Scale,
  rows: RowLayout,
  theme: CanvasTheme,
): void {
  drawAxis(context, scale, rows, theme)
  context.save()
  context.beginPath()
  context.rect(scale.left, 0, scale.width, rows.bottom)
  context.clip()
  drawPhases(context, content, scale, rows, theme)
  drawCuts(context, content, scale, rows, theme)
  for (const { id, roles } of content.lanes) {
    const y = rows.lanes.get(id)
    if (y !== undefined)
      for (const span of distinctRoles(roles, scale)) drawRole(context, span, scale, y, theme)
  }
  for (const x of tickPositions(scale, content.marks))
    tick(context, x, rows.marks, 4, theme.text2, 1.5)
  for (const at of content.violations) {
    tick(context, toX(scale, at), rows.bottom / 2, rows.bottom / 2, theme.violation, 1.5)
  }
  context.restore()
  drawNames(context, rows, scale, theme)
}

function tick(
  context: CanvasRenderingContext2D,
  x: number,
  y: number,
  reach: number,
  colour: string,
  width: number,
): void {
  context.strokeStyle = colour
  context.lineWidth = width
  context.beginPath()
  context.moveTo(x, y - reach)
  context.lineTo(x, y + reach)
  context.stroke()
}

function drawAxis(
  context: CanvasRenderingContext2D,
  scale: Scale,
  rows: RowLayout,
  theme: CanvasTheme,
): void {
  context.font = `11px ${theme.mono}`
  context.textBaseline = 'middle'
  context.textAlign = 'left'
  for (const at of ticks(scale, tickSpacingPx)) {
    const x = Math.round(toX(scale, at)) + 0.5
    tick(context, x, rows.bottom / 2, rows.bottom / 2, theme.faint, 1)
    const label = texts.duration(at)
    if (x + 4 + context.measureText(label).width > scale.left + scale.width) continue
    context.fillStyle = theme.text3
    context.fillText(label, x + 4, rows.axis)
  }
}

function drawPhases(
  context: CanvasRenderingContext2D,
  content: TimelineContent,
  scale: Scale,
  rows: RowLayout,
  theme: CanvasTheme,
): void {
  context.font = `11px ${theme.sans}`
  context.textAlign = 'left'
  context.textBaseline = 'middle'
  for (const { from, to, value } of content.phases) {
    const left = toX(scale, from)
    const right = Math.min(toX(scale, Math.min(to, scale.to)), scale.left + scale.width)
    if (right - left < 1) continue
    context.fillStyle = theme.line
    context.fillRect(left, rows.phases - 7, 1, rows.bottom)
    const label = texts.line.phase[value] ?? value
    if (right - left < context.measureText(label).width + 8) continue
    context.fillStyle = theme.text3
    context.fillText(label, Math.max(left, scale.left) + 4, rows.phases)
  }
}

function drawCuts(
  context: CanvasRenderingContext2D,
  content: TimelineContent,
  scale: Scale,
  rows: RowLayout,
  theme: CanvasTheme,
): void {
  context.font = `11px ${theme.sans}`
  context.textAlign = 'left'
  context.textBaseline = 'middle'
  for (const { from, to, value, level, fault } of content.cuts) {
    const left = Math.max(toX(scale, from), scale.left - 8)
    const right = Math.min(toX(scale, to), scale.left + scale.width + 8)
    const y = rows.cuts[level]
    if (y === undefined || right < scale.left || left > scale.left + scale.width) continue
    const width = Math.max(3, right - left)
    context.fillStyle = theme.raised
    context.strokeStyle = theme.control
    context.lineWidth = 1
    context.beginPath()
    context.roundRect(left + 0.5, y - cutHeight / 2 + 1.5, width - 1, cutHeight - 3, 3)
    context.fill()
    context.stroke()
    const label = (fault === 'cut' ? texts.line.cuts : texts.holding.span)(
      value.map(([a, b]) => `${content.nameOf(a)} → ${content.nameOf(b)}`),
    )
    const begin = Math.max(left, scale.left)
    if (right - begin < context.measureText(label).width + 10) continue
    context.fillStyle = theme.text2
    context.fillText(label, begin + 5, y + 0.5)
  }
}

/**
 * Merges each span that begins and ends in one pixel into the next one, because a lab may change the epoch with every
 * operation. Outages stay as they are.
 */
export function distinctRoles(roles: readonly Span<Role>[], scale: Scale): readonly Span<Role>[] {
  const distinct: Span<Role>[] = []
  for (const [i, span] of roles.entries()) {
    const from = distinct.at(-1)?.to ?? roles[0]?.from ?? 0
    const isUp = span.value.status === 'up' && roles[i + 1]?.value.status === 'up'
    if (!isUp || Math.floor(toX(scale, from)) !== Math.floor(toX(scale, span.to)))
      distinct.push({ ...span, from })
  }
  return distinct
}

const thickness: Readonly<Record<Shape, number>> = {
  circle: 2,
  'small-circle': 1.5,
  dotted: 4,
  'double-ring': 7,
  square: 2,
  drum: 2,
}

/** Draws the lane of a node. Prominent shapes are thicker, and a node that is down is dotted. */
function drawRole(
  context: CanvasRenderingContext2D,
  { from, to, value }: Span<Role>,
  scale: Scale,
  y: number,
  theme: CanvasTheme,
): void {
  const left = Math.max(scale.left, toX(scale, from))
  const right = Math.min(scale.left + scale.width, toX(scale, Math.min(to, scale.to)))
  if (right <= left) return
  const down = value.status === 'down'
  context.strokeStyle = down ? theme.text3 : epochColour(theme, value.epoch)
  context.lineWidth = down ? 1 : thickness[value.shape ?? 'circle']
  if (down) context.setLineDash([2, 4])
  if (value.status === 'paused') context.setLineDash([8, 4])
  context.beginPath()
  context.moveTo(left, y)
  context.lineTo(right, y)
  context.stroke()
  context.setLineDash([])
  if (down && toX(scale, from) >= scale.left) cross(context, toX(scale, from), y, theme)
}

function cross(context: CanvasRenderingContext2D, x: number, y: number, theme: CanvasTheme): void {
  context.strokeStyle = theme.text
  context.lineWidth = 1.5
  context.beginPath()
  context.moveTo(x - 3.5, y - 3.5)
  context.lineTo(x + 3.5, y + 3.5)
  context.moveTo(x + 3.5, y - 3.5)
  context.lineTo(x - 3.5, y + 3.5)
  context.stroke()
}

/** The width that the names of the lanes need. */
export function namesWidth(
  context: CanvasRenderingContext2D,
  rows: RowLayout,
  theme: CanvasTheme,
): number {
  context.font = `11px ${theme.sans}`
  const widths = rows.names.map(([name]) => context.measureText(name).width)
  return Math.ceil(Math.max(...widths)) + 2 * namePaddingPx
}

function drawNames(
  context: CanvasRenderingContext2D,
  rows: RowLayout,
  scale: Scale,
  theme: CanvasTheme,
): void {
  context.font = `11px ${theme.sans}`
  context.textAlign = 'right'
  context.textBaseline = 'middle'
  context.fillStyle = theme.text2
  for (const [name, y] of rows.names)
    context.fillText(name, scale.left - namePaddingPx, y, scale.left - 2 * namePaddingPx)
}
