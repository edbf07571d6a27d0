import type { Shape, Summary } from '@lockstep/sim'
import { drawLabels } from './draw-labels.ts'
import type { Layout, Point } from './geometry.ts'
import { epochColour, type CanvasTheme } from './canvas-theme.ts'
import type { NodeAppearance } from './appearance.ts'

/** Smaller clock offsets get no icon. */
const clockOffShown = 1000

/** Draws one node. The shape shows its role, and the colour its epoch. `bare` leaves out its labels. */
export function drawNode(
  context: CanvasRenderingContext2D,
  appearance: NodeAppearance,
  layout: Layout,
  theme: CanvasTheme,
  flags: { readonly selected: boolean; readonly hovered: boolean; readonly bare?: boolean },
): void {
  const at = layout.nodes.get(appearance.id)
  if (at === undefined) return
  const down = appearance.status === 'down'
  const { isCompact = false } = layout
  const r = radiusOf(appearance, layout)
  const colour = down
    ? theme.text3
    : epochColour(theme, appearance.summary?.colour ?? appearance.summary?.epoch)
  drawBody(context, appearance, at, r, colour, theme)
  if (flags.selected || flags.hovered) {
    context.strokeStyle = flags.selected ? theme.text : theme.text3
    context.lineWidth = flags.selected ? 2 : 1
    outline(context, appearance.summary?.shape, at, r + (isCompact ? 7 : 13))
    context.stroke()
  }
  if (!down && appearance.timerLeft !== undefined)
    drawTimer(context, at, r + (isCompact ? 4.5 : 8), appearance.timerLeft, theme)
  if (flags.bare !== true) drawLabels(context, appearance, at, r, theme)
  if (appearance.status === 'paused') drawPause(context, at, r, theme)
  if (!down && Math.abs(appearance.clockOffset) >= clockOffShown)
    drawClock(context, appearance.clockOffset, at, r, theme)
  if (isCompact) return
  if (appearance.summary?.log !== undefined)
    drawLog(context, appearance.summary.log, at, r, colour, theme, down)
  if (!down && appearance.unsynced > 0) drawDiskQueue(context, appearance.unsynced, at, r, theme)
}

function radiusOf(appearance: NodeAppearance, layout: Layout): number {
  return appearance.summary?.shape === 'small-circle' ? layout.nodeRadius * 0.78 : layout.nodeRadius
}

function disc(context: CanvasRenderingContext2D, { x, y }: Point, r: number): void {
  context.beginPath()
  context.arc(x, y, r, 0, 2 * Math.PI)
}

/** The outline of a shape whose half width is `r`, as the path of the context. */
function outline(
  context: CanvasRenderingContext2D,
  shape: Shape | undefined,
  at: Point,
  r: number,
): void {
  if (shape === 'square') {
    const half = r * 0.92
    context.beginPath()
    context.roundRect(at.x - half, at.y - half, 2 * half, 2 * half, r * 0.2)
  } else if (shape === 'drum') {
    const lid = r * 0.26
    context.beginPath()
    context.ellipse(at.x, at.y - r + lid, r * 0.92, lid, 0, Math.PI, 2 * Math.PI)
    context.lineTo(at.x + r * 0.92, at.y + r - lid)
    context.ellipse(at.x, at.y + r - lid, r * 0.92, lid, 0, 0, Math.PI)
    context.closePath()
  } else disc(context, at, r)
}

function drawBody(
  context: CanvasRenderingContext2D,
  appearance: NodeAppearance,
  at: Point,
  r: number,
  colour: string,
  theme: CanvasTheme,
): void {
  const down = appearance.status === 'down'
  const shape = appearance.summary?.shape
  outline(context, shape, at, r)
  context.fillStyle = theme.panel
  context.fill()
  if (!down) {
    context.globalAlpha = shape === 'double-ring' ? 0.26 : 0.12
    context.fillStyle = colour
    context.fill()
    context.globalAlpha = 1
  }
  context.strokeStyle = colour
  context.lineWidth = down ? 1.5 : 2.5
  if (down) context.setLineDash([5, 5])
  context.stroke()
  context.setLineDash([])
  if (shape === 'drum') drawLid(context, at, r)
  if (down) return
  if (shape === 'double-ring') {
    disc(context, at, r - 5.5)
    context.lineWidth = 2.5
    context.stroke()
  }
  if (shape === 'dotted') drawVotes(context, appearance, at, r, colour)
}

/** The front edge of a drum's lid. */
function drawLid(context: CanvasRenderingContext2D, at: Point, r: number): void {
  const lid = r * 0.26
  context.lineWidth = 1.5
  context.beginPath()
  context.ellipse(at.x, at.y - r + lid, r * 0.92, lid, 0, 0, Math.PI)
  context.stroke()
}

/** One dot for each needed vote. Granted votes are filled. */
function drawVotes(
  context: CanvasRenderingContext2D,
  appearance: NodeAppearance,
  at: Point,
  r: number,
  colour: string,
): void {
  const votes = appearance.summary?.votes
  if (votes === undefined) return
  const slots = Math.max(votes.needed, votes.granted.length)
  // In small nodes the name is drawn higher.
  const up = r < 40 ? 0.74 : 0.62
  for (let i = 0; i < slots; i++) {
    const x = at.x + (i - (slots - 1) / 2) * Math.min(10, r * 0.4)
    context.beginPath()
    context.arc(x, at.y - r * up, Math.min(3, r * 0.08), 0, 2 * Math.PI)
    context.fillStyle = colour
    context.strokeStyle = colour
    context.lineWidth = 1.5
    if (i < votes.granted.length) context.fill()
    context.stroke()
  }
}

function drawTimer(
  context: CanvasRenderingContext2D,
  at: Point,
  r: number,
  left: number,
  theme: CanvasTheme,
): void {
  context.lineWidth = 2
  context.strokeStyle = theme.faint
  disc(context, at, r)
  context.stroke()
  context.strokeStyle = theme.text3
  context.lineWidth = 2.5
  context.beginPath()
  context.arc(at.x, at.y, r, -Math.PI / 2, -Math.PI / 2 + 2 * Math.PI * left)
  context.stroke()
}

function drawPause(
  context: CanvasRenderingContext2D,
  at: Point,
  r: number,
  theme: CanvasTheme,
): void {
  const x = at.x + r * 0.74
  const y = at.y - r * 0.74
  disc(context, { x, y }, 10)
  context.fillStyle = theme.raised
  context.fill()
  context.strokeStyle = theme.text2
  context.lineWidth = 1
  context.stroke()
  context.fillStyle = theme.text
  context.fillRect(x - 4, y - 5, 3, 10)
  context.fillRect(x + 1, y - 5, 3, 10)
}

/**
 * The end of the log and its synced, committed and applied parts, as one bar below the node. The
 * committed part is solid.
 */
function drawLog(
  context: CanvasRenderingContext2D,
  log: NonNullable<Summary['log']>,
  at: Point,
  r: number,
  colour: string,
  theme: CanvasTheme,
  down: boolean,
): void {
  const width = r * 2
  const left = at.x - r
  const top = at.y + r + 15
  const window = Math.max(8, Math.ceil((log.end + 1) / 8) * 8)
  const x = (position: number): number => left + (width * Math.max(0, position)) / window
  context.fillStyle = theme.faint
  context.fillRect(left, top, width, 6)
  context.globalAlpha = down ? 0.4 : 1
  context.fillStyle = colour
  context.globalAlpha *= 0.4
  context.fillRect(left, top, x(log.end) - left, 6)
  context.globalAlpha = down ? 0.4 : 1
  context.fillRect(left, top, x(log.commit) - left, 6)
  context.fillStyle = theme.text
  context.fillRect(x(log.applied) - 1, top - 2, 2, 10)
  context.fillStyle = theme.text2
  context.fillRect(left, top + 8, x(Math.min(log.synced, log.end)) - left, 2)
  context.globalAlpha = 1
  context.font = `11px ${theme.mono}`
  context.textAlign = 'left'
  context.textBaseline = 'middle'
  context.fillText(String(log.end), left + width + 5, top + 3)
}

/** A stack of sheets for the writes that wait for their sync. */
function drawDiskQueue(
  context: CanvasRenderingContext2D,
  waiting: number,
  at: Point,
  r: number,
  theme: CanvasTheme,
): void {
  const sheetsMax = 5
  const x = at.x + r + 12
  const bottom = at.y + r * 0.62
  const sheets = Math.min(waiting, sheetsMax)
  for (let i = 0; i < sheets; i++) {
    context.fillStyle = theme.panel
    context.strokeStyle = theme.text2
    context.lineWidth = 1
    context.beginPath()
    context.roundRect(x + 0.5, Math.round(bottom - i * 5) + 0.5, 14, 4, 1)
    context.fill()
    context.stroke()
  }
  if (waiting <= sheetsMax) return
  context.font = `11px ${theme.mono}`
  context.textAlign = 'left'
  context.textBaseline = 'middle'
  context.fillStyle = theme.text2
  context.fillText(String(waiting), x, bottom - sheets * 5 - 4)
}

/** A small clock whose hand shows how wrong the node's clock is. Half a turn means a second or more. */
function drawClock(
  context: CanvasRenderingContext2D,
  offset: number,
  at: Point,
  r: number,
  theme: CanvasTheme,
): void {
  const centre = { x: at.x - r * 0.78, y: at.y - r * 0.78 }
  disc(context, centre, 9)
  context.fillStyle = theme.raised
  context.fill()
  context.strokeStyle = theme.text2
  context.lineWidth = 1
  context.stroke()
  const turn = Math.sign(offset) * Math.min(1, Math.sqrt(Math.abs(offset) / 1e6)) * Math.PI
  context.strokeStyle = theme.text
  context.lineWidth = 1.5
  context.beginPath()
  context.moveTo(centre.x, centre.y)
  context.lineTo(centre.x + 6.5 * Math.sin(turn), centre.y - 6.5 * Math.cos(turn))
  context.stroke()
}
