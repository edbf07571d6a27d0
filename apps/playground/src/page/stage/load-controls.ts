import { createSignal } from 'solid-js'
import { texts } from '../texts.ts'
import type * as Controls from './controls.ts'

type MenuFor = typeof Controls.menuFor

const [controls, setControls] = createSignal<typeof Controls>()
let loading: Promise<void> | undefined

/** The module `controls.ts`, once it has loaded. */
export { controls }

/** Never rejects. A failure is reported when a menu is asked for. */
export function loadControls(): Promise<void> {
  loading ??= import('./controls.ts').then(
    (module) => void setControls(() => module),
    () => {},
  )
  return loading
}

/** The menu of a target. Shows a notice if its code cannot be loaded. */
export async function loadMenu(
  ...[model, view, target]: Parameters<MenuFor>
): Promise<ReturnType<MenuFor>> {
  await loadControls()
  if (controls() === undefined) model.notices.show(texts.notDownloaded, 'error')
  return controls()?.menuFor(model, view, target)
}
