import { createSignal } from 'solid-js'
import type * as Controls from './controls.ts'

const [controls, setControls] = createSignal<typeof Controls>()

/** The module `controls.ts`, once it has loaded. */
export { controls }

/** Never rejects. After a failure, `controls` stays `undefined`. */
export function loadControls(): Promise<void> {
  return import('./controls.ts').then(
    (module) => void setControls(() => module),
    () => {},
  )
}
