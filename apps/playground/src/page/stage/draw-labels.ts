import type { Shape } from '@lockstep/sim'
import { texts } from '../texts.ts'
import type { NodeAppearance } from './appearance.ts'
import type { Point } from './geometry.ts'
import type { CanvasTheme } from './canvas-theme.ts'

/** Each line's vertical offset as a fraction of the radius, and its font size in pixels. */
interface Lines {
  readonly id: readonly [y: number, size: number]
  readonly role: readonly [y: number, size: number]
  /** Absent in nodes that have no room for a third line. */
  readonly note?: readonly [y: number, size: number]
}

const large: Lines = { id: [-0.26, 16], role: [0.13, 12], note: [0.47, 12] }
const medium: Lines = { id: [-0.38, 14], role: [0.04, 11], note: [0.42, 11] }
const small: Lines = { id: [-0.16, 14], role: [0.4, 11] }

const largeFromPx = 40
const mediumFromPx = 30
const smallFromPx = 24
const legiblePx = 9

/** Writes the name of a node, its role, and its epoch or another note into its shape. */
export function drawLabels(
  context: CanvasRenderingContext2D,
  { name, role, note, summary, status }: NodeAppearance,
  at: Point,
  r: number,
  theme: CanvasTheme,
): void {
  const isDown = status === 'down'
  context.textAlign = 'center'
  context.textBaseline = 'middle'
  context.fillStyle = isDown ? theme.text2 : theme.text
  if (r < smallFromPx) {
    drawName(context, name, at, r, theme)
    return
  }
  const lines = r >= largeFromPx ? large : r >= mediumFromPx ? medium : small
  const write = (
    text: string,
    [fraction, size]: Lines['id'],
    fontFamily: string,
    weight = 400,
  ): void => {
    const y = fraction * r
    context.font = `${weight} ${size}px ${fontFamily}`
    const room = roomAt(summary?.shape, r, Math.abs(y) + size / 3)
    const width = context.measureText(text).width
    const fitted = Math.max(legiblePx, (size * room) / width)
    if (width > room) context.font = `${weight} ${fitted}px ${fontFamily}`
    context.fillText(text, at.x, at.y + y, room + 4)
  }
  context.font = `600 ${legiblePx}px ${theme.mono}`
  const nameY = lines.id[0] * r
  const isOnLid = summary?.shape === 'drum' && r <= mediumFromPx
  if (!isOnLid && context.measureText(name).width <= roomAt(summary?.shape, r, 3 - nameY))
    write(name, lines.id, theme.mono, 600)
  else drawName(context, name, { x: at.x, y: at.y + nameY }, r, theme)
  context.fillStyle = theme.text2
  const state = summary === undefined ? texts.stage.starting : texts.stage.state.down
  write(isDown ? state : role, lines.role, theme.sans)
  if (!isDown && summary?.note !== undefined && lines.note !== undefined)
    write(note, lines.note, theme.mono)
}

/** Writes a name that may be wider than its node. An outline keeps it legible where it crosses the rim. */
function drawName(
  context: CanvasRenderingContext2D,
  name: string,
  { x, y }: Point,
  r: number,
  theme: CanvasTheme,
): void {
  context.font = `600 ${name.length <= 3 && r >= 14 ? 12 : 10}px ${theme.sans}`
  const widthMax = 2 * r + 12
  context.strokeStyle = theme.panel
  context.lineJoin = 'round'
  context.lineWidth = 3
  if (name.length > 3) context.strokeText(name, x, y, widthMax)
  context.fillText(name, x, y, widthMax)
}

/** The width inside of a shape at a distance from its middle line. */
function roomAt(shape: Shape | undefined, r: number, y: number): number {
  if (shape === 'square' || shape === 'drum') return 1.84 * r - 8
  const inner = shape === 'double-ring' ? r - 8 : r - 3
  return 2 * Math.sqrt(Math.max(0, inner * inner - y * y))
}
