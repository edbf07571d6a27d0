import { type Accessor, createSignal, onCleanup } from 'solid-js'
import type { Size } from './geometry.ts'

/** The size of an element, which is zero until it is measured, and the `ref` that watches it. */
export function createStageSize(): [Accessor<Size>, (element: HTMLElement) => void] {
  const [size, setSize] = createSignal<Size>({ width: 0, height: 0 })
  const sizes = new ResizeObserver((entries) => {
    for (const { contentRect } of entries)
      setSize({ width: contentRect.width, height: contentRect.height })
  })
  onCleanup(() => sizes.disconnect())
  return [size, (element) => sizes.observe(element)]
}
