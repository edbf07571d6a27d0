import type { Moment } from '../playback/player.ts'
import type { Finding } from '../run/findings.ts'
import type { Flight } from '../run/flights.ts'
import type { Run } from '../run/run.ts'
import { fitCanvas } from '../stage/canvas.ts'
import { type CanvasTheme, readCanvasTheme } from '../stage/canvas-theme.ts'
import { type Bar, barAt, barsIn } from './bars.ts'
import { drawBars } from './draw-bars.ts'
import { drawLines, type Line, lineAt, linesIn } from './draw-messages.ts'
import { drawBackground, namesWidth } from './draw-background.ts'
import { type RowLayout, rowsOf, type TimelineContent, contentOf } from './lanes.ts'
import { drawCursor } from './draw-cursor.ts'
import { TimeWindow } from './time-window.ts'

const gutterPxMin = 58
const gutterShareMax = 0.3
const marginPx = 16
const liveWindow = 10_000_000

/** The data of the chart. */
export interface ChartInput {
  readonly run: Run
  /** Changes whenever the run does. */
  readonly revision: number
  readonly moment: Moment
  /** The end of the run, or where it is expected, in microseconds. */
  readonly end: number
  readonly findings: readonly Finding[]
  /** Whether messages and operations are shown. */
  readonly messages: boolean
  /** The row of the selected message. */
  readonly selectedRow: number | undefined
  /** The id of the selected operation. */
  readonly operation: number | undefined
}

/** The timeline's canvas. Its background is cached while only the cursor moves. */
export class Chart {
  readonly window: TimeWindow = new TimeWindow()
  readonly #cache: HTMLCanvasElement = document.createElement('canvas')
  #theme: CanvasTheme = readCanvasTheme()
  #cacheKey = ''
  #contentRevision = 0
  #content: TimelineContent | undefined
  #lines: readonly Line[] = []
  #bars: readonly Bar[] = []

  recolour(): void {
    this.#theme = readCanvasTheme()
    this.#cacheKey = ''
  }

  lineAt(x: number, y: number): Flight | undefined {
    return lineAt(this.#lines, x, y)
  }

  barAt(x: number, y: number): Bar | undefined {
    return barAt(this.#bars, x, y)
  }

  draw(canvas: HTMLCanvasElement, input: ChartInput): void {
    const context = fitCanvas(canvas)
    if (context === undefined) return
    const { clientWidth: width, clientHeight: height } = canvas
    this.window.setRange(input.run.start, input.end)
    if (input.run.header.world === 'live') this.window.showLast(liveWindow)
    this.window.follow(input.moment.at)
    const content = this.#contentOf(input)
    const rows = rowsOf(height, input.run.everyNode, input.messages ? content.clients : [], content)
    const namesPx = Math.min(namesWidth(context, rows, this.#theme), width * gutterShareMax)
    const gutterPx = Math.max(gutterPxMin, namesPx)
    const scale = this.window.place(gutterPx, width - gutterPx - marginPx)
    this.#drawCached(input, rows, canvas)
    context.setTransform(1, 0, 0, 1, 0, 0)
    context.drawImage(this.#cache, 0, 0)
    context.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, 0)
    drawCursor(context, scale, input.moment.at, { width, height }, this.#theme)
  }

  #contentOf({ run, revision, findings }: ChartInput): TimelineContent {
    if (this.#content === undefined || this.#contentRevision !== revision) {
      this.#contentRevision = revision
      this.#content = contentOf(run, findings)
    }
    return this.#content
  }

  #drawCached(input: ChartInput, rows: RowLayout, canvas: HTMLCanvasElement): void {
    const { clientWidth: width, clientHeight: height } = canvas
    const { run, revision, findings, messages, selectedRow, operation } = input
    const { scale } = this.window
    const { from, to } = scale
    const size = [width, height, devicePixelRatio]
    const key = [revision, from, to, ...size, messages, selectedRow, operation].join()
    if (key === this.#cacheKey) return
    this.#cacheKey = key
    this.#cache.width = canvas.width
    this.#cache.height = canvas.height
    const context = this.#cache.getContext('2d')
    if (context === null) return
    context.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, 0)
    drawBackground(context, this.#contentOf(input), scale, rows, this.#theme)
    this.#lines = messages ? linesIn(run, scale, rows) : []
    this.#bars = messages ? barsIn(run, scale, rows, findings) : []
    context.save()
    context.beginPath()
    context.rect(scale.left, 0, scale.width, height)
    context.clip()
    drawLines(context, this.#lines, this.#theme, selectedRow)
    drawBars(context, this.#bars, scale, this.#theme, operation)
    context.restore()
  }
}
