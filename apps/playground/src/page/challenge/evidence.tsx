import { type SavedRun, sayNote } from '@lockstep/grader/internal'
import { createMemo, For, type JSX, Show } from 'solid-js'
import { useApp } from '../app/context.ts'
import { countUpTo } from '../run/changes.ts'
import { translateFact } from '../translate-run.ts'
import { challengeTexts } from '../app/challenge-texts.ts'
import { language, texts } from '../texts.ts'
import { NodeStates } from './node-states.tsx'
import { Timeline } from './timeline.tsx'

const logLinesShown = 12

/** Beside the picture of a saved run: its verdict, the operations that prove it, and what the nodes logged. */
export function Evidence(props: { saved: SavedRun; children: JSX.Element }): JSX.Element {
  const { model } = useApp()
  const { title, verdict, note, why, recording, output, isExcerpt } = props.saved
  const ids = (verdict?.is === 'violated' ? verdict.operations : undefined) ?? []
  const operations = recording.operations.filter(({ id }) => ids.includes(id)).slice(0, 20)
  const goTo = (at: number): void => model.player.pauseAt(model.run()?.rowAt(at) ?? 0)
  return (
    <aside class="story-panel panel evidence" data-testid="evidence">
      <div class="story-head">
        <h1>{title}</h1>
      </div>
      <Show when={verdict}>{(one) => <p>{translateFact(model.run(), one())}</p>}</Show>
      <Show when={note}>
        {(one) => <p>{challengeTexts.note(sayNote(one().fact, language()), one().line)}</p>}
      </Show>
      <Show when={why}>{(one) => <p>{challengeTexts.stop(one()[language()] ?? one().en)}</p>}</Show>
      <Show when={isExcerpt}>
        <p class="hint">{challengeTexts.saved.excerpt}</p>
      </Show>
      <Show when={operations.length > 0}>
        <section>
          <h2>{challengeTexts.saved.evidence}</h2>
          <For each={operations}>
            {({ client, text, invokedAt, endedAt = invokedAt }) => (
              <button type="button" class="link" onClick={() => goTo(endedAt)}>
                {texts.duration(endedAt)} · {client} · {text}
              </button>
            )}
          </For>
        </section>
      </Show>
      <Show when={note ?? why}>
        <Timeline report={props.saved} />
      </Show>
      <NodeStates state={props.saved.state} />
      {props.children}
      <Show when={output.length > 0} fallback={<Logs saved={props.saved} />}>
        <section>
          <h2>{challengeTexts.output}</h2>
          <pre>{output.join('\n')}</pre>
        </section>
      </Show>
    </aside>
  )
}

/** The last lines that the nodes had logged at the moment that is shown. */
function Logs(props: { saved: SavedRun }): JSX.Element {
  const { model } = useApp()
  const logs = props.saved.recording.rows
    .flatMap(({ sentences }) => sentences)
    .flatMap(([row, , { say: code, node, line } = { say: '' }]) =>
      code === 'logged' && typeof node === 'string' && typeof line === 'string'
        ? [{ row, text: `${node}: ${line}` }]
        : [],
    )
  const rows = logs.map(({ row }) => row)
  const count = createMemo(() => countUpTo(rows, model.player.shown().row))
  const shown = (): string =>
    logs
      .slice(Math.max(0, count() - logLinesShown), count())
      .map(({ text }) => text)
      .toReversed()
      .join('\n')
  return (
    <Show when={logs.length > 0}>
      <section>
        <h2>{challengeTexts.saved.logs}</h2>
        <pre data-testid="node-logs">{shown()}</pre>
      </section>
    </Show>
  )
}
