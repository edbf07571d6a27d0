import { type Accessor, createSignal, onCleanup } from 'solid-js'
import type { Size } from './geometry.ts'

/** The size of an element, which is zero until it is measured, and the `ref` that watches it. */
export function createStageSize(): [Accessor<Size>, (element: HTMLElement) => void] {
  const [size, setSize] = createSignal<Size>({ width: 0, height: 0 })
  const sizes = new ResizeObserver(([entry]) => entry && setSize(entry.contentRect))
  onCleanup(() => sizes.disconnect())
  return [size, (element) => sizes.observe(element)]
}
