import { type Accessor, createSignal, onCleanup } from 'solid-js'

/** In pixels. */
export interface Size {
  readonly width: number
  readonly height: number
}

/** The size of an element, and the `ref` that watches it. */
export function createSize(): [Accessor<Size>, (element: HTMLElement) => void] {
  const [size, setSize] = createSignal<Size>({ width: 800, height: 400 })
  const sizes = new ResizeObserver(([entry]) => {
    if (entry !== undefined) setSize(entry.contentRect)
  })
  onCleanup(() => sizes.disconnect())
  return [size, (element) => sizes.observe(element)]
}
