import { type Accessor, createSignal, onCleanup } from 'solid-js'

/** In pixels. */
export interface Size {
  readonly width: number
  readonly height: number
}

const usualSize: Size = { width: 800, height: 400 }

/** The initial size of a picture that draws nothing until it is measured. */
export const unmeasured: Size = { width: 0, height: 0 }

/** The size of an element, and the `ref` that watches it. */
export function createSize(
  initial: Size = usualSize,
): [Accessor<Size>, (element: HTMLElement) => void] {
  const [size, setSize] = createSignal(initial)
  const sizes = new ResizeObserver((entries) => {
    for (const { contentRect } of entries)
      setSize({ width: contentRect.width, height: contentRect.height })
  })
  onCleanup(() => sizes.disconnect())
  return [size, (element) => sizes.observe(element)]
}
