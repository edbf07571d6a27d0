import type { Activation } from '@lockstep/patterns/lab'
import type { Moment } from '../playback/player.ts'
import { fitCanvas } from '../stage/canvas.ts'
import { type CanvasTheme, readCanvasTheme } from '../stage/canvas-theme.ts'
import { callLanes } from './call-lanes.ts'
import { drawCursor } from '../timeline/draw-cursor.ts'
import { type Scale, toX } from '../timeline/scale.ts'
import { TimeWindow } from '../timeline/time-window.ts'
import type { Scene, TracedRun } from '../run/traced-run.ts'
import { language } from '../texts.ts'

const marginPx = 16
const scenesPx = 24
const barMaxPx = 24
const gapPx = 3

/** A traced run's timeline, as a flame chart of its calls. */
export class CallChart {
  readonly window: TimeWindow = new TimeWindow()
  #theme: CanvasTheme = readCanvasTheme()

  recolour(): void {
    this.#theme = readCanvasTheme()
  }

  draw(canvas: HTMLCanvasElement, run: TracedRun, moment: Moment): void {
    const context = fitCanvas(canvas)
    if (context === undefined) return
    const { clientWidth: width, clientHeight: height } = canvas
    this.window.setRange(0, run.end)
    this.window.follow(moment.at)
    const scale = this.window.place(marginPx, width - 2 * marginPx)
    context.save()
    context.beginPath()
    context.rect(0, 0, width, height)
    context.clip()
    this.#drawScenes(context, run, scale, height)
    const lanes = run.scenes.flatMap(({ program }) => callLanes(program.diagram))
    const availablePx = height - scenesPx - marginPx / 2
    const pitch = Math.min(barMaxPx, availablePx / Math.max(1, ...lanes.map((lane) => lane + 1)))
    for (const [i, activation] of run.scenes.flatMap(activationsOf).entries()) {
      const y = scenesPx + (lanes[i] ?? 0) * pitch
      this.#drawBar(context, run, activation, scale, { y, pitch }, moment.row)
    }
    context.restore()
    drawCursor(context, scale, moment.at, { width, height }, this.#theme)
  }

  #drawScenes(
    context: CanvasRenderingContext2D,
    run: TracedRun,
    scale: Scale,
    height: number,
  ): void {
    context.font = `11px ${this.#theme.sans}`
    context.textBaseline = 'middle'
    for (const { name, from } of run.scenes) {
      const x = Math.round(toX(scale, run.timeOf(from - 1)))
      context.fillStyle = this.#theme.line
      context.fillRect(x, 0, 1, height)
      context.fillStyle = this.#theme.text3
      context.fillText(run.recording.switch?.[name][language()] ?? '', x + 6, scenesPx / 2 + 1)
    }
  }

  #drawBar(
    context: CanvasRenderingContext2D,
    run: TracedRun,
    activation: Activation,
    scale: Scale,
    { y, pitch }: { readonly y: number; readonly pitch: number },
    now: number,
  ): void {
    const theme = this.#theme
    const { participant, from, to } = activation
    const x = toX(scale, run.timeOf(from - 1)) + 1
    const width = toX(scale, run.timeOf(to)) - x - 1
    const height = Math.max(2, pitch - gapPx)
    const current = from <= now && now <= to
    context.fillStyle = current ? theme.raised : theme.panel
    context.strokeStyle = current ? theme.text2 : theme.control
    context.lineWidth = 1
    context.beginPath()
    context.roundRect(x + 0.5, Math.round(y) + 0.5, Math.max(1, width - 1), height - 1, 2.5)
    context.fill()
    context.stroke()
    if (height < 11) return
    context.font = `11px ${theme.mono}`
    context.fillStyle = current ? theme.text : theme.text2
    if (context.measureText(participant).width + 10 <= width)
      context.fillText(participant, x + 6, y + height / 2 + 0.5)
  }
}

/** The calls of a program, from and to rows of the player. */
function activationsOf({ program, from }: Scene): readonly Activation[] {
  const rowOf = (call: number): number =>
    from + program.frames.findIndex((frame) => frame.call === call)
  return program.diagram.activations.map((one) => ({
    ...one,
    from: rowOf(one.from),
    to: rowOf(one.to),
  }))
}
