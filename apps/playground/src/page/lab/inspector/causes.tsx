import { createMemo, For, type JSX, Show } from 'solid-js'
import { useApp } from '../../app/context.ts'
import type { Run } from '../../run/run.ts'
import { texts } from '../../texts.ts'
import { words } from '../form/words.ts'

const causesMax = 12

/** The chain of causes of a row, from the nearest back. */
export function Causes(props: { row: number }): JSX.Element {
  const { model } = useApp()
  const rows = createMemo(() => {
    const run = model.run()
    return run === undefined ? [] : causesOf(run, props.row)
  })
  const describeRow = (row: number): string => {
    const trace = model.run()?.trace
    const kind = trace?.kind[row]
    if (trace === undefined || kind === undefined) return ''
    return words.inspector.cause(texts.kind[kind], trace.node[row] ?? '', trace.name[row] ?? '')
  }
  return (
    <Show when={rows().length > 0}>
      <h3>{words.inspector.why}</h3>
      <ol class="causes">
        <For each={rows()}>
          {(row) => (
            <li>
              <button
                type="button"
                onClick={() => {
                  model.player.pause()
                  model.player.seekRow(row)
                }}
              >
                <time>{texts.clockMs(model.run()?.trace.at[row] ?? 0)}</time>
                <span>{describeRow(row)}</span>
              </button>
            </li>
          )}
        </For>
      </ol>
    </Show>
  )
}

function causesOf(run: Run, row: number): readonly number[] {
  const rows: number[] = []
  let cause = run.trace.cause[row] ?? -1
  while (cause >= 0 && rows.length < causesMax) {
    rows.push(cause)
    cause = run.trace.cause[cause] ?? -1
  }
  return rows
}
