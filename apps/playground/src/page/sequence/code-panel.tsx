import type { Explanation, SourceExcerpt } from '@lockstep/patterns/lab'
import { createEffect, createMemo, For, type JSX, on, Show } from 'solid-js'
import { useApp } from '../app/context.ts'
import { CodeLines } from '../code/code-lines.tsx'
import { texts } from '../texts.ts'

/** A listing without its imports, with the current line marked, and what it has printed so far. */
export function CodePanel(props: {
  listing: SourceExcerpt
  steps: Explanation['steps']
}): JSX.Element {
  const { player } = useApp().model
  let box!: HTMLDivElement
  let output!: HTMLElement
  const row = (): number => player.shown().row
  const current = createMemo(
    () => props.steps[row()]?.find(({ path }) => path === props.listing.path)?.line,
  )
  const printed = createMemo(() => props.listing.output?.filter((line) => line.row <= row()) ?? [])
  createEffect(
    on([current, printed], () => {
      output.scrollTop = output.scrollHeight
      const line = box.querySelector<HTMLElement>('[aria-current]')
      if (line === null) return
      const [top, bottom] = [line.offsetTop, line.offsetTop + line.offsetHeight]
      if (top < box.scrollTop + 24 || bottom > box.scrollTop + box.clientHeight - 24)
        box.scrollTop = top - box.clientHeight / 3
    }),
  )
  return (
    <>
      <div
        class="listing"
        role="group"
        aria-label={props.listing.path}
        tabindex="0"
        data-testid="code"
        ref={(element) => {
          box = element
        }}
      >
        <CodeLines lines={props.listing.parts.at(-1) ?? []} current={current()} />
      </div>
      <section
        class="listing-output"
        aria-label={texts.sequence.output}
        tabindex="0"
        ref={(element) => {
          output = element
        }}
      >
        <h2>{texts.sequence.output}</h2>
        <pre data-testid="output">
          <For each={printed()}>{({ text }) => `${text}\n`}</For>
        </pre>
        <Show when={printed().length === 0}>
          <p class="meta">{texts.sequence.noOutput}</p>
        </Show>
      </section>
    </>
  )
}
