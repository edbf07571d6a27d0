import type { Model } from '../app/model.ts'
import type { Flight } from '../run/flights.ts'
import { pointerPosition, type PositionedTip } from './tooltip.tsx'
import { outcomeOf } from '../parts/outcome.ts'
import { texts } from '../texts.ts'
import type { Run } from '../run/run.ts'
import { participantName, translateFact, translateOperation } from '../translate-run.ts'
import type { Bar } from './bars.ts'
import { toTime } from './scale.ts'
import type { TimeWindow } from './time-window.ts'

const pageEvents = 100
/** A shorter move is a click. */
const dragPx = 3
const wheelZoomDivisor = 400

/** The parts of the timeline that scrubbing needs. */
export interface Surface {
  readonly window: TimeWindow
  /** The message whose line is at a point, if the chart shows messages. */
  lineAt?(x: number, y: number): Flight | undefined
  /** The operation whose bar is at a point, if the chart shows operations. */
  barAt?(x: number, y: number): Bar | undefined
}

/** Pointer, wheel and keys on the timeline: they scrub, zoom, pan and step. */
export class ScrubHandler {
  readonly #model: Model
  readonly #surface: Surface
  readonly #showTip: (tooltip: PositionedTip | undefined) => void
  #dragging = false
  #dragged = 0

  constructor(
    model: Model,
    surface: Surface,
    showTip: (tooltip: PositionedTip | undefined) => void,
  ) {
    this.#model = model
    this.#surface = surface
    this.#showTip = showTip
  }

  onPointerDown(event: PointerEvent): void {
    if (event.button !== 0) return
    const surface = event.currentTarget as HTMLElement
    surface.setPointerCapture(event.pointerId)
    this.#dragging = true
    this.#dragged = 0
    const { x, y } = pointerPosition(event)
    const bar = this.#surface.barAt?.(x, y)
    const flight = this.#surface.lineAt?.(x, y)
    if (bar !== undefined) this.#model.select({ kind: 'operation', id: bar.operation.id })
    else if (flight !== undefined) this.#model.select({ kind: 'message', row: flight.row })
    if (this.#model.run()?.header.world === 'live') this.#model.player.pause()
    this.#scrub(x)
  }

  onPointerMove(event: PointerEvent): void {
    const { x, y, width, height } = pointerPosition(event)
    if (this.#dragging) {
      this.#dragged += Math.abs(event.movementX)
      if (this.#dragged >= dragPx) this.#scrub(x)
      return
    }
    const bar = this.#surface.barAt?.(x, y)
    const flight = this.#surface.lineAt?.(x, y)
    const tip =
      bar === undefined
        ? flight && tipOf(flight, this.#model.run())
        : tipOfBar(bar, this.#model.run())
    this.#showTip(tip && { tip, at: { x, y }, width, height })
  }

  onPointerLeave(): void {
    this.#showTip(undefined)
  }

  end(): void {
    this.#dragging = false
  }

  /** The wheel zooms around the pointer. Sideways, or with Shift, it pans. */
  onWheel(event: WheelEvent): void {
    event.preventDefault()
    const { window } = this.#surface
    const { scale } = window
    const sideways = event.shiftKey ? event.deltaX + event.deltaY : event.deltaX
    if (event.shiftKey || Math.abs(sideways) > Math.abs(event.deltaY))
      window.pan((sideways / scale.width) * (scale.to - scale.from))
    else
      window.zoom(
        Math.exp(-event.deltaY / wheelZoomDivisor),
        toTime(scale, pointerPosition(event).x),
      )
    this.#model.frames.request()
  }

  onKeyDown(event: KeyboardEvent): void {
    const { player } = this.#model
    const keys: Record<string, () => void> = {
      ArrowLeft: () => player.step(-1),
      ArrowDown: () => player.step(-1),
      ArrowRight: () => player.step(1),
      ArrowUp: () => player.step(1),
      PageDown: () => player.step(-pageEvents),
      PageUp: () => player.step(pageEvents),
      Home: () => player.seek(0),
      End: () => player.seek(Number.POSITIVE_INFINITY),
    }
    const act = keys[event.key]
    if (act === undefined || event.shiftKey) return
    event.preventDefault()
    event.stopPropagation()
    act()
  }

  #scrub(x: number): void {
    this.#model.player.seek(toTime(this.#surface.window.scale, x))
  }
}

/** The tooltip for an operation: its outcome and violations. */
function tipOfBar({ operation, findings }: Bar, run: Run | undefined): PositionedTip['tip'] {
  return {
    heading: `${participantName(run, operation.client)}: ${translateOperation(run, operation)}`,
    lines: [outcomeOf(operation), ...findings.map((finding) => translateFact(run, finding))],
  }
}

function tipOf(flight: Flight, run: Run | undefined): PositionedTip['tip'] {
  return {
    heading: flight.name,
    lines: [
      texts.tip.link(participantName(run, flight.from), participantName(run, flight.to)),
      texts.fate[flight.fate],
    ],
  }
}
