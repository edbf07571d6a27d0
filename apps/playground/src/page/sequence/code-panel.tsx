import type { Explanation } from '@lockstep/patterns/lab'
import { createEffect, createMemo, For, type JSX, on } from 'solid-js'
import { useApp } from '../app/context.ts'
import { CodeLines, type LineMark } from '../code/code-lines.tsx'
import type { TracedRun } from '../run/traced-run.ts'
import { texts } from '../texts.ts'

/** The code of the experiment and of its components. The lines of the current call are marked. */
export function CodePanel(props: { run: TracedRun; explanation: Explanation }): JSX.Element {
  const { player } = useApp().model
  let box!: HTMLDivElement
  const places = createMemo(() => props.explanation.steps[player.shown().row] ?? [])
  const markOf = (path: string, line: number): LineMark => {
    const at = places().findIndex((place) => place.path === path && place.line === line)
    return at === -1 ? undefined : at === 0 ? 'now' : 'open'
  }
  createEffect(
    on(places, () => {
      const line = box.querySelector<HTMLElement>('[data-mark="now"]')
      if (line === null) return
      const [top, bottom] = [line.offsetTop, line.offsetTop + line.offsetHeight]
      if (top < box.scrollTop + 24 || bottom > box.scrollTop + box.clientHeight - 24)
        box.scrollTop = top - box.clientHeight / 3
    }),
  )
  return (
    <section class="code panel-part" aria-label={texts.sequence.code}>
      <div class="part-head">
        <h2>{texts.sequence.code}</h2>
        <span class="meta">{texts.sequence.codeHint}</span>
      </div>
      <div
        class="part-body code-body"
        tabindex="0"
        data-testid="code"
        ref={(element) => {
          box = element
        }}
      >
        <For each={props.explanation.sources}>
          {({ path, parts }) => (
            <section aria-label={path}>
              <h3>{path.replace(/^packages\/\w+\/src\//, '')}</h3>
              <For each={parts}>
                {(lines) => <CodeLines lines={lines} markOf={(line) => markOf(path, line)} />}
              </For>
            </section>
          )}
        </For>
      </div>
    </section>
  )
}
