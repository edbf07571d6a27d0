import { type Accessor, createSignal, onCleanup, onMount } from 'solid-js'
import { lengthOf, type Point, type Segment } from '../../stage/geometry.ts'

/** A shorter movement is a click. */
const dragPxMin = 24

/** The line that a mouse or a finger is dragging across an element. `onEnd` gets it when the pointer lifts. */
export function createDrag(
  surface: () => HTMLElement,
  isEnabled: () => boolean,
  onEnd: (line: Segment) => void,
): Accessor<Segment | undefined> {
  const [line, setLine] = createSignal<Segment>()
  let from: Point | undefined
  const pointOf = ({ clientX, clientY }: PointerEvent): Point => {
    const { x, y } = surface().getBoundingClientRect()
    return { x: clientX - x, y: clientY - y }
  }
  const cancel = (): void => {
    from = undefined
    setLine(undefined)
  }
  const begin = (event: PointerEvent): void => {
    cancel()
    if (isEnabled() && event.isPrimary && event.button === 0) from = pointOf(event)
  }
  const move = (event: PointerEvent): void => {
    if (from === undefined || !event.isPrimary) return
    const drawn = { from, to: pointOf(event) }
    const isLong = lengthOf(drawn) >= dragPxMin
    // With the capture, the drag ends in no click on the participant at which it began.
    if (isLong) surface().setPointerCapture(event.pointerId)
    setLine(isLong ? drawn : undefined)
  }
  const end = (): void => {
    const drawn = line()
    cancel()
    if (drawn !== undefined) onEnd(drawn)
  }
  onMount(() => {
    const listeners = new AbortController()
    const { signal } = listeners
    surface().addEventListener('pointerdown', begin, { signal })
    addEventListener('pointermove', move, { signal })
    addEventListener('pointerup', end, { signal })
    addEventListener('pointercancel', cancel, { signal })
    addEventListener('keydown', ({ key }) => key === 'Escape' && cancel(), { signal })
    onCleanup(() => listeners.abort())
  })
  return line
}
