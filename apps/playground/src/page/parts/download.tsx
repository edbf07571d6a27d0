import { createSignal, type JSX, Show } from 'solid-js'
import { texts } from '../texts.ts'

/** A module of the page that is downloaded when it is first shown, or earlier by `load`. */
export interface Download<Module> {
  /** Never rejects. A failure is shown in the place of the module. */
  readonly load: () => Promise<void>
  readonly Show: (props: { children: (module: Module) => JSX.Element }) => JSX.Element
}

export function download<Module extends object>(request: () => Promise<Module>): Download<Module> {
  const [loaded, setLoaded] = createSignal<Module>()
  const [hasFailed, setFailed] = createSignal(false)
  const load = (): Promise<void> =>
    request().then(
      (module) => void setLoaded((before) => before ?? module),
      () => void setFailed(true),
    )
  return {
    load,
    Show(props) {
      void load()
      return (
        <Show
          when={loaded()}
          keyed
          fallback={
            <p class="centre-state" role={hasFailed() ? 'alert' : undefined}>
              {hasFailed() ? texts.notDownloaded : texts.loading}
            </p>
          }
        >
          {(module) => props.children(module)}
        </Show>
      )
    },
  }
}
