import type { CanvasTheme } from '../stage/canvas-theme.ts'
import { type Scale, toX } from './scale.ts'

/** Draws the cursor, and dims everything after it. */
export function drawCursor(
  context: CanvasRenderingContext2D,
  scale: Scale,
  at: number,
  size: { readonly width: number; readonly height: number },
  theme: CanvasTheme,
): void {
  const { width, height } = size
  const right = scale.left + scale.width
  const x = Math.round(Math.max(scale.left, Math.min(right, toX(scale, at)))) + 0.5
  context.globalAlpha = 0.5
  context.fillStyle = theme.background
  context.fillRect(x, 0, width - x, height)
  context.globalAlpha = 1
  context.strokeStyle = theme.text
  context.lineWidth = 1
  context.beginPath()
  context.moveTo(x, 0)
  context.lineTo(x, height)
  context.stroke()
  context.fillStyle = theme.text
  context.beginPath()
  context.moveTo(x - 5, 0)
  context.lineTo(x + 5, 0)
  context.lineTo(x, 7)
  context.fill()
}
