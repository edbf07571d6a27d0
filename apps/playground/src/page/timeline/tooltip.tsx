import { For, type JSX } from 'solid-js'
import type { Point, Rect } from '../stage/geometry.ts'

/** The content of a tooltip: a heading and a few lines. */
interface Tip {
  readonly heading: string
  readonly lines: readonly string[]
}

/** A tooltip with its anchor point and its container's size. */
export interface PositionedTip {
  readonly tip: Tip
  readonly at: Point
  readonly width: number
  readonly height: number
}

const offsetPx = 14

/** A tooltip beside the pointer, kept within its container. */
export function Tooltip(props: { tooltip: PositionedTip }): JSX.Element {
  const style = (): JSX.CSSProperties => {
    const { at, width, height } = props.tooltip
    return {
      ...(at.x < width * 0.6
        ? { left: `${at.x + offsetPx}px` }
        : { right: `${width - at.x + offsetPx}px` }),
      ...(at.y < height * 0.6
        ? { top: `${at.y + offsetPx}px` }
        : { bottom: `${height - at.y + offsetPx}px` }),
    }
  }
  return (
    <div class="tooltip" style={style()} aria-hidden="true">
      <strong>{props.tooltip.tip.heading}</strong>
      <For each={props.tooltip.tip.lines}>{(line) => <span>{line}</span>}</For>
    </div>
  )
}

/** An event's position relative to its current target, and that element's size. */
export function pointerPosition(event: MouseEvent): Rect {
  const { left, top, width, height } = (event.currentTarget as HTMLElement).getBoundingClientRect()
  return { x: event.clientX - left, y: event.clientY - top, width, height }
}
