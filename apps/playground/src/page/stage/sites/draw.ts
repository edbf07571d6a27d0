import type { CanvasTheme } from '../canvas-theme.ts'
import type { Rect } from '../geometry.ts'
import { headLinePx, lanePx, type SiteBox, type SiteLine } from './layout.ts'

/** What a site's box says. */
export interface BoxContent {
  readonly name: string
  readonly note: string
  readonly clients: string
  /** Whether the site is down or cut off. */
  readonly isDark: boolean
  readonly isHovered: boolean
}

/** What the line between two sites says. */
export interface LineContent {
  readonly delay: string
  /** Its fault, or else its loss. */
  readonly note: string
  readonly isBroken: boolean
  readonly isHovered: boolean
}

const hatchPx = 9
const textInsetPx = 8

/** Draws the frame of a site. A dark one is hatched below its head, which must stay legible. */
export function drawBox(
  context: CanvasRenderingContext2D,
  { area, head, caption }: SiteBox,
  { name, note, clients, isDark, isHovered }: BoxContent,
  theme: CanvasTheme,
): void {
  const frame = (): void => {
    context.beginPath()
    context.roundRect(area.x, area.y, area.width, area.height, 8)
  }
  frame()
  context.fillStyle = theme.panel
  context.fill()
  if (isDark) {
    const body = { ...area, y: area.y + head.height, height: area.height - head.height }
    hatch(context, body, theme)
  }
  context.strokeStyle = isHovered ? theme.text2 : isDark ? theme.control : theme.line
  context.lineWidth = 1
  frame()
  context.stroke()
  const room = head.width - 2 * textInsetPx
  const [left, y] = [head.x + textInsetPx, head.y + 6 + headLinePx / 2]
  const isOneLine = head.height < 2 * headLinePx
  context.textBaseline = 'middle'
  context.font = `${isDark ? 600 : 400} 11px ${theme.sans}`
  context.fillStyle = isDark ? theme.text : theme.text2
  context.textAlign = isOneLine ? 'right' : 'left'
  const shown = elided(context, note, isOneLine ? 0.62 * room : room)
  context.fillText(shown, isOneLine ? left + room : left, isOneLine ? y : y + headLinePx)
  const taken = isOneLine && shown !== '' ? context.measureText(shown).width + 6 : 0
  context.font = `600 13px ${theme.sans}`
  context.fillStyle = theme.text
  context.textAlign = 'left'
  context.fillText(elided(context, name, room - taken), left, y)
  if (caption !== undefined) drawCaption(context, caption, clients, theme, theme.panel)
}

/** Hatches what the context's path encloses of an area. */
function hatch(
  context: CanvasRenderingContext2D,
  { x, y, width, height }: Rect,
  theme: CanvasTheme,
): void {
  context.save()
  context.clip()
  context.beginPath()
  for (let offset = 0; offset < width + height; offset += hatchPx) {
    context.moveTo(x + offset, y)
    context.lineTo(x + offset - height, y + height)
  }
  context.strokeStyle = theme.control
  context.globalAlpha = 0.55
  context.lineWidth = 1
  context.stroke()
  context.restore()
}

/** Draws the link between two sites, dashed while it is cut or held. */
export function drawLine(
  context: CanvasRenderingContext2D,
  { path }: SiteLine,
  { isBroken, isHovered }: LineContent,
  theme: CanvasTheme,
): void {
  context.beginPath()
  for (const { x, y } of path) context.lineTo(x, y)
  context.strokeStyle = isHovered ? theme.text : theme.text3
  context.lineWidth = 1.5
  context.setLineDash(isBroken ? [3, 4] : [])
  context.stroke()
  context.setLineDash([])
}

/** Writes a link's delay and note: on its line, or above and below it where it crosses a gap. */
export function drawLineLabel(
  context: CanvasRenderingContext2D,
  { label }: SiteLine,
  { delay, note }: LineContent,
  theme: CanvasTheme,
): void {
  const write = (text: string, y: number): void =>
    drawCaption(context, { ...label, y, height: lanePx }, text, theme, theme.background)
  if (label.height <= lanePx) write(note === '' ? delay : `${delay} · ${note}`, label.y)
  else {
    write(delay, label.y + 4)
    write(note, label.y + label.height - lanePx - 4)
  }
}

/** Writes a line of small text in the middle of an area, on a plate that hides what is behind it. */
export function drawCaption(
  context: CanvasRenderingContext2D,
  { x, y, width, height }: Rect,
  text: string,
  theme: CanvasTheme,
  plate: string,
): void {
  context.font = `11px ${theme.sans}`
  // A label may be condensed a little before it loses its end.
  const shown = elided(context, text, 1.2 * (width - 8))
  if (shown === '') return
  const taken = Math.min(width - 8, context.measureText(shown).width)
  context.fillStyle = plate
  context.fillRect(x + (width - taken) / 2 - 3, y + height / 2 - 7, taken + 6, 14)
  context.fillStyle = theme.text2
  context.textAlign = 'center'
  context.textBaseline = 'middle'
  context.fillText(shown, x + width / 2, y + height / 2, taken)
}

/** Truncates a string to the given width in the context's font. */
function elided(context: CanvasRenderingContext2D, text: string, room: number): string {
  const isFitting = (one: string): boolean => context.measureText(one).width <= room
  if (isFitting(text)) return text
  const kept = Array.from(text)
  while (kept.length > 0 && !isFitting(`${kept.join('')}…`)) kept.pop()
  return kept.length === 0 ? '' : `${kept.join('')}…`
}
