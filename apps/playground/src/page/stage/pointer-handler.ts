import type { Model } from '../app/model.ts'
import type { Point } from './geometry.ts'
import type { Target } from './pick.ts'
import type { StageRenderer } from './renderer.ts'
import type { PositionedTip, Tip } from './tooltip.tsx'

const longPressMs = 500

/**
 * Handles pointer input in the cluster view: hovering describes, a click selects, a right click or a long
 * press opens the actions.
 */
export class PointerHandler {
  readonly #model: Model
  readonly #renderer: StageRenderer
  readonly #describe: (target: Target) => Tip | undefined
  readonly #showTip: (tooltip: PositionedTip | undefined) => void
  readonly #act: (target: Target, x: number, y: number) => void
  #position: ReturnType<typeof pointerPosition> | undefined
  #longPressTimer: ReturnType<typeof setTimeout> | undefined

  constructor(
    model: Model,
    renderer: StageRenderer,
    describe: (target: Target) => Tip | undefined,
    showTip: (tooltip: PositionedTip | undefined) => void,
    act: (target: Target, x: number, y: number) => void,
  ) {
    this.#model = model
    this.#renderer = renderer
    this.#describe = describe
    this.#showTip = showTip
    this.#act = act
  }

  moved(event: MouseEvent): void {
    this.#position = pointerPosition(event)
    this.refresh()
  }

  /** Finds the thing under the pointer again, because time may have moved or changed it. */
  refresh(): void {
    if (this.#position === undefined) return
    const { width, height, ...at } = this.#position
    const target = this.#renderer.pick(at)
    this.#hover(target)
    const tip = this.#describe(target)
    this.#showTip(tip === undefined ? undefined : { tip, at, width, height })
  }

  left(): void {
    this.endPress()
    this.#position = undefined
    this.#hover({ kind: 'stage' })
    this.#showTip(undefined)
  }

  /** A long press does for fingers what a right click does for a mouse. */
  beginPress(event: PointerEvent): void {
    if (event.pointerType !== 'touch') return
    const { clientX, clientY } = event
    const target = this.#renderer.pick(pointerPosition(event))
    this.#longPressTimer = setTimeout(() => this.#act(target, clientX, clientY), longPressMs)
  }

  endPress(): void {
    clearTimeout(this.#longPressTimer)
  }

  /** Only clicks of the mouse count here. A click by the keyboard belongs to the focused button. */
  clicked(event: MouseEvent): void {
    if (event.detail > 0) this.#select(this.#renderer.pick(pointerPosition(event)))
  }

  openMenu(event: MouseEvent): void {
    event.preventDefault()
    if (event.button === 2)
      this.#act(this.#renderer.pick(pointerPosition(event)), event.clientX, event.clientY)
  }

  #hover(target: Target): void {
    this.#renderer.hovered = target
    this.#model.frames.request()
  }

  #select(target: Target): void {
    const { select } = this.#model
    if (target.kind === 'node' || target.kind === 'client') select(target)
    else if (target.kind === 'message') select({ kind: 'message', row: target.dot.flight.row })
    else if (target.kind !== 'link') select(undefined)
  }
}

/** An event's position relative to its current target, and that element's size. */
export function pointerPosition(
  event: MouseEvent,
): Point & { readonly width: number; readonly height: number } {
  const { left, top, width, height } = (event.currentTarget as HTMLElement).getBoundingClientRect()
  return { x: event.clientX - left, y: event.clientY - top, width, height }
}
