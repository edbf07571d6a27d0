import { createMemo, createResource, type JSX, Show } from 'solid-js'
import { useApp } from '../../app/context.ts'
import { texts } from '../../texts.ts'
import { words } from '../form/words.ts'
import { participantName } from '../../translate-run.ts'
import { Causes } from './causes.tsx'
import { TimeLink } from './operation-inspector.tsx'

/** A message's route, fate, content and causes. */
export function MessageInspector(props: { row: number }): JSX.Element {
  const { model } = useApp()
  const nameOf = (id: string): string => participantName(model.run(), id)
  const flight = createMemo(() => {
    const known = model.run()?.flights.byRow.get(props.row)
    return known && { ...known }
  })
  const [content] = createResource(
    () => props.row,
    async (row) => {
      const response = await model.request({ type: 'message', row }).catch(() => undefined)
      return response?.type === 'message' ? response.message : undefined
    },
  )
  return (
    <Show when={flight()} fallback={<p class="empty">{words.inspector.empty}</p>}>
      {(it) => (
        <>
          <p class="lead">
            <code>{it().name}</code>
            <span class="meta">{texts.tip.link(nameOf(it().from), nameOf(it().to))}</span>
          </p>
          <dl class="facts">
            <dt>{words.inspector.sent}</dt>
            <dd>
              <TimeLink at={it().sentAt} />
            </dd>
            <Show when={Number.isFinite(it().endAt)}>
              <dt>{words.inspector.ended}</dt>
              <dd>
                <TimeLink at={it().endAt} />
              </dd>
            </Show>
            <dt>{words.inspector.fate}</dt>
            <dd>{texts.fate[it().fate]}</dd>
          </dl>
          <h3>{words.inspector.content}</h3>
          <Show
            when={content() !== undefined}
            fallback={
              <p class="empty">{content.loading ? texts.loading : words.inspector.notKept}</p>
            }
          >
            <pre class="plain">{JSON.stringify(content(), undefined, 2)}</pre>
          </Show>
          <Causes row={props.row} />
        </>
      )}
    </Show>
  )
}
