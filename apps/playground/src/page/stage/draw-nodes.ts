import type { Shape, Summary } from '@lockstep/sim'
import { drawLabels } from './draw-labels.ts'
import type { Layout, Point } from './geometry.ts'
import { epochColour, type Ink } from './ink.ts'
import type { NodeLook } from './look.ts'

/** A clock that is off by less than this gets no sign. */
const clockOffShown = 1000

/** Draws one node. The shape shows its role, and the colour its epoch. `bare` leaves out its texts. */
export function drawNode(
  context: CanvasRenderingContext2D,
  look: NodeLook,
  layout: Layout,
  ink: Ink,
  stands: { readonly pinned: boolean; readonly hovered: boolean; readonly bare?: boolean },
): void {
  const at = layout.nodes.get(look.id)
  if (at === undefined) return
  const down = look.life === 'down'
  const r = radiusOf(look, layout)
  const colour = down ? ink.text3 : epochColour(ink, look.summary?.colour ?? look.summary?.epoch)
  drawBody(context, look, at, r, colour, ink)
  if (stands.pinned || stands.hovered) {
    context.strokeStyle = stands.pinned ? ink.text : ink.text3
    context.lineWidth = stands.pinned ? 2 : 1
    outline(context, look.summary?.shape, at, r + 13)
    context.stroke()
  }
  if (!down && look.timerLeft !== undefined) drawTimer(context, at, r + 8, look.timerLeft, ink)
  if (stands.bare !== true) drawLabels(context, look, at, r, ink)
  if (look.life === 'paused') drawPause(context, at, r, ink)
  if (look.summary?.log !== undefined) drawLog(context, look.summary.log, at, r, colour, ink, down)
  if (!down && look.unsynced > 0) drawDiskQueue(context, look.unsynced, at, r, ink)
  if (!down && Math.abs(look.clockOffset) >= clockOffShown)
    drawClock(context, look.clockOffset, at, r, ink)
}

function radiusOf(look: NodeLook, layout: Layout): number {
  return look.summary?.shape === 'small-circle' ? layout.nodeRadius * 0.78 : layout.nodeRadius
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
  look: NodeLook,
  at: Point,
  r: number,
  colour: string,
  ink: Ink,
): void {
  const down = look.life === 'down'
  const shape = look.summary?.shape
  outline(context, shape, at, r)
  context.fillStyle = ink.panel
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
  if (shape === 'dotted') drawVotes(context, look, at, r, colour)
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
  look: NodeLook,
  at: Point,
  r: number,
  colour: string,
): void {
  const votes = look.summary?.votes
  if (votes === undefined) return
  const places = Math.max(votes.needed, votes.granted.length)
  // In small nodes the name stands higher.
  const up = r < 40 ? 0.74 : 0.62
  for (let i = 0; i < places; i++) {
    const x = at.x + (i - (places - 1) / 2) * Math.min(10, r * 0.4)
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
  ink: Ink,
): void {
  context.lineWidth = 2
  context.strokeStyle = ink.faint
  disc(context, at, r)
  context.stroke()
  context.strokeStyle = ink.text3
  context.lineWidth = 2.5
  context.beginPath()
  context.arc(at.x, at.y, r, -Math.PI / 2, -Math.PI / 2 + 2 * Math.PI * left)
  context.stroke()
}

function drawPause(context: CanvasRenderingContext2D, at: Point, r: number, ink: Ink): void {
  const x = at.x + r * 0.74
  const y = at.y - r * 0.74
  disc(context, { x, y }, 10)
  context.fillStyle = ink.raised
  context.fill()
  context.strokeStyle = ink.text2
  context.lineWidth = 1
  context.stroke()
  context.fillStyle = ink.text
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
  ink: Ink,
  down: boolean,
): void {
  const width = r * 2
  const left = at.x - r
  const top = at.y + r + 15
  const window = Math.max(8, Math.ceil((log.end + 1) / 8) * 8)
  const x = (position: number): number => left + (width * Math.max(0, position)) / window
  context.fillStyle = ink.faint
  context.fillRect(left, top, width, 6)
  context.globalAlpha = down ? 0.4 : 1
  context.fillStyle = colour
  context.globalAlpha *= 0.4
  context.fillRect(left, top, x(log.end) - left, 6)
  context.globalAlpha = down ? 0.4 : 1
  context.fillRect(left, top, x(log.commit) - left, 6)
  context.fillStyle = ink.text
  context.fillRect(x(log.applied) - 1, top - 2, 2, 10)
  context.fillStyle = ink.text2
  context.fillRect(left, top + 8, x(Math.min(log.synced, log.end)) - left, 2)
  context.globalAlpha = 1
  context.font = `11px ${ink.mono}`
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
  ink: Ink,
): void {
  const sheetsMax = 5
  const x = at.x + r + 12
  const bottom = at.y + r * 0.62
  const sheets = Math.min(waiting, sheetsMax)
  for (let i = 0; i < sheets; i++) {
    context.fillStyle = ink.panel
    context.strokeStyle = ink.text2
    context.lineWidth = 1
    context.beginPath()
    context.roundRect(x + 0.5, Math.round(bottom - i * 5) + 0.5, 14, 4, 1)
    context.fill()
    context.stroke()
  }
  if (waiting <= sheetsMax) return
  context.font = `11px ${ink.mono}`
  context.textAlign = 'left'
  context.textBaseline = 'middle'
  context.fillStyle = ink.text2
  context.fillText(String(waiting), x, bottom - sheets * 5 - 4)
}

/** A small clock whose hand shows how wrong the node's clock is. Half a turn means a second or more. */
function drawClock(
  context: CanvasRenderingContext2D,
  offset: number,
  at: Point,
  r: number,
  ink: Ink,
): void {
  const centre = { x: at.x - r * 0.78, y: at.y - r * 0.78 }
  disc(context, centre, 9)
  context.fillStyle = ink.raised
  context.fill()
  context.strokeStyle = ink.text2
  context.lineWidth = 1
  context.stroke()
  const turn = Math.sign(offset) * Math.min(1, Math.sqrt(Math.abs(offset) / 1e6)) * Math.PI
  context.strokeStyle = ink.text
  context.lineWidth = 1.5
  context.beginPath()
  context.moveTo(centre.x, centre.y)
  context.lineTo(centre.x + 6.5 * Math.sin(turn), centre.y - 6.5 * Math.cos(turn))
  context.stroke()
}
