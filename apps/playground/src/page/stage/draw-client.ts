import type { Life } from '../run/states.ts'
import type { Point } from './geometry.ts'
import type { Ink } from './ink.ts'

/**
 * Draws a client as a small label. It is dashed while the client is down, and has two bars while it
 * is paused.
 */
export function drawClient(
  context: CanvasRenderingContext2D,
  { name, life }: { readonly name: string; readonly life: Life },
  { x, y }: Point,
  ink: Ink,
  stands: { readonly isCrowded: boolean; readonly isHovered: boolean },
): void {
  const { isCrowded, isHovered } = stands
  context.font = `12px ${ink.mono}`
  context.textAlign = 'center'
  context.textBaseline = 'middle'
  context.lineWidth = 1
  const width = isCrowded ? 8 : Math.max(28, context.measureText(name).width + 12)
  const half = isCrowded ? 4 : 11
  context.beginPath()
  context.roundRect(x - width / 2, y - half, width, 2 * half, half / 2)
  context.fillStyle = ink.panel
  context.fill()
  context.strokeStyle = isHovered ? ink.text2 : ink.control
  if (life === 'down') context.setLineDash([3, 3])
  context.stroke()
  context.setLineDash([])
  context.fillStyle = life === 'down' ? ink.text3 : ink.text2
  if (!isCrowded) context.fillText(name, x, y)
  if (life !== 'paused') return
  context.fillStyle = ink.text
  context.fillRect(x - 4, y - half - 10, 3, 8)
  context.fillRect(x + 1, y - half - 10, 3, 8)
}
