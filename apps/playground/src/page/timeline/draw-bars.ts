import type { CanvasTheme } from '../stage/canvas-theme.ts'
import type { Bar } from './bars.ts'
import type { Scale } from './scale.ts'

const textHeight = 11
const padding = 4
const tailPx = 14

/** Draws operations as bars. Operations that contradict each other are red, and connected. */
export function drawBars(
  context: CanvasRenderingContext2D,
  bars: readonly Bar[],
  scale: Scale,
  theme: CanvasTheme,
  selected: number | undefined,
): void {
  context.font = `11px ${theme.mono}`
  context.textAlign = 'left'
  context.textBaseline = 'middle'
  const evidence = bars.filter(({ findings }) => findings.length > 0)
  connect(context, evidence, theme)
  for (const bar of bars) if (bar.findings.length === 0) drawBar(context, bar, theme, theme.field)
  for (const bar of evidence) drawBar(context, bar, theme, theme.violation)
  drawLabels(context, bars, scale, theme)
  for (const bar of bars) if (bar.operation.id === selected) outline(context, bar, theme)
}

/** An operation without a response has no right edge, because it may take effect at any later time. */
function drawBar(
  context: CanvasRenderingContext2D,
  { operation, x1, x2, y, height, findings }: Bar,
  theme: CanvasTheme,
  edge: string,
): void {
  const isOpen = operation.outcome === 'invoke' || operation.outcome === 'info'
  context.fillStyle = theme.raised
  context.fillRect(x1, y, x2 - x1, height)
  context.globalAlpha = operation.outcome === 'fail' ? 0.5 : 1
  context.strokeStyle = edge
  context.lineWidth = findings.length > 0 ? 1.5 : 1
  context.beginPath()
  context.moveTo(x2, y)
  context.lineTo(x1, y)
  context.lineTo(x1, y + height)
  context.lineTo(x2, y + height)
  if (!isOpen) context.closePath()
  context.stroke()
  if (isOpen) {
    context.setLineDash([2, 3])
    context.beginPath()
    context.moveTo(x2, y)
    context.lineTo(x2 + tailPx, y)
    context.moveTo(x2, y + height)
    context.lineTo(x2 + tailPx, y + height)
    context.stroke()
    context.setLineDash([])
  }
  context.globalAlpha = 1
}

/**
 * Labels each operation inside its bar, or below it if a violating operation's bar is too short. The last
 * such label is right-aligned, because the cursor dims what follows.
 */
function drawLabels(
  context: CanvasRenderingContext2D,
  bars: readonly Bar[],
  scale: Scale,
  theme: CanvasTheme,
): void {
  const right = scale.left + scale.width
  const lastEnd = Math.max(...bars.flatMap((bar) => (bar.findings.length > 0 ? [bar.x2] : [])))
  for (const { text, x1, x2, y, height, findings } of bars) {
    if (findings.length === 0 && x2 - x1 <= 2 * padding) continue
    const { width } = context.measureText(text)
    const left = Math.max(x1, scale.left) + padding
    const isInside = height >= textHeight && width <= Math.min(x2, right) - padding - left
    if (isInside) {
      context.fillStyle = findings.length > 0 ? theme.violation : theme.text2
      context.fillText(text, left, y + height / 2 + 0.5)
    } else if (findings.length > 0) {
      const end = x2 === lastEnd ? x2 : right - padding
      const x = Math.max(scale.left, Math.min(x1, end - width))
      const below = y + height + textHeight / 2 + 3
      context.fillStyle = theme.background
      context.fillRect(x - 1, below - textHeight / 2 - 1, width + 2, textHeight + 2)
      context.fillStyle = theme.violation
      context.fillText(text, x, below)
    }
  }
}

/**
 * Connects the operations of each violation, from the end of one to the beginning of the next. Two
 * operations at the same time are connected where they overlap.
 */
function connect(
  context: CanvasRenderingContext2D,
  evidence: readonly Bar[],
  theme: CanvasTheme,
): void {
  context.strokeStyle = theme.violation
  context.lineWidth = 1
  context.beginPath()
  for (const finding of new Set(evidence.flatMap(({ findings }) => findings))) {
    const related = evidence
      .filter(({ findings }) => findings.includes(finding))
      .sort((a, b) => a.operation.invokedAt - b.operation.invokedAt)
    related.forEach((bar, i) => {
      const before = related[i - 1]
      if (before === undefined) return
      const overlap = before.x2 > bar.x1 ? (bar.x1 + Math.min(before.x2, bar.x2)) / 2 : undefined
      context.moveTo(overlap ?? before.x2, before.y + before.height / 2)
      context.lineTo(overlap ?? bar.x1, bar.y + bar.height / 2)
    })
  }
  context.stroke()
}

function outline(
  context: CanvasRenderingContext2D,
  { x1, x2, y, height }: Bar,
  theme: CanvasTheme,
): void {
  context.strokeStyle = theme.text
  context.lineWidth = 2
  context.strokeRect(x1 - 2, y - 2, x2 - x1 + 4, height + 4)
}
