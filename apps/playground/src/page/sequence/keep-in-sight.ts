import { type Accessor, createEffect, on } from 'solid-js'
import { createSize } from '../parts/size.ts'
import { language } from '../texts.ts'

const marginPx = 48
/** The running line is sticky, so its box does not tell where it belongs. */
const wanted = '[data-subject], .in-subject:not([aria-current])'

/**
 * The `ref` of a box that scrolls to its `[data-subject]` elements whenever `content` or its size changes.
 * `.in-subject` continues one, as far as there is room. With `isFromEnd`, it shows as much of its end as they allow.
 * `coveredPx` at its top may be hidden by something sticky.
 */
export function keepSubjectsInSight(
  content: Accessor<unknown>,
  { isFromEnd = false, coveredPx = 0 } = {},
): (element: HTMLElement) => void {
  let box: HTMLElement | undefined
  const [size, watch] = createSize()
  createEffect(
    on([content, size, language], () => {
      if (box === undefined) return
      if (isFromEnd) box.scrollTop = box.scrollHeight
      const subjects = Array.from(box.querySelectorAll(wanted), (one) =>
        one.getBoundingClientRect(),
      )
      if (subjects.length === 0) return
      const { top, left } = box.getBoundingClientRect()
      box.scrollTop += shiftFor(
        subjects.flatMap((one) => [one.top - top - coveredPx, one.bottom - top]),
        box.clientHeight,
      )
      box.scrollLeft += shiftFor(
        subjects.flatMap((one) => [one.left - left, one.right - left]),
        box.clientWidth,
      )
    }),
  )
  return (element) => {
    box = element
    watch(element)
  }
}

/** How far to scroll so that all edges lie within a length. If they are too far apart, the first one does. */
function shiftFor(edges: readonly number[], length: number): number {
  const [start, end] = [Math.min(...edges), Math.max(...edges)]
  const margin = Math.max(0, Math.min(marginPx, (length - (end - start)) / 2))
  return Math.min(start - margin, Math.max(0, end + margin - length))
}
