import type { NodeId } from '@lockstep/process'
import { createMemo, For, type JSX, Show } from 'solid-js'
import type { NodeView } from '../../../session/protocol.ts'
import { useApp } from '../../app/context.ts'
import { createNodeViews } from '../../app/node-views.ts'
import type { Run } from '../../run/run.ts'
import { appearanceAt } from '../../stage/appearance.ts'
import { translateName, texts } from '../../texts.ts'
import { words } from '../form/words.ts'
import { FaultsButton } from './faults-button.tsx'
import { LogTable } from './log-table.tsx'

/** One node in full: its role, its timers, its log, and its whole state. */
export function NodeInspector(props: { id: NodeId }): JSX.Element {
  const { model } = useApp()
  const views = createNodeViews(model)
  const node = createMemo<NodeView | undefined>(() =>
    views.nodes()?.find(({ id }) => id === props.id),
  )
  const appearance = createMemo(() => {
    const run = model.run()
    return run === undefined ? undefined : appearanceAt(run, props.id, model.player.shown())
  })
  return (
    <>
      <p class="lead" data-epoch={appearance()?.summary?.epoch}>
        <code>{props.id}</code>
        <Show when={appearance()?.status !== 'down' ? appearance()?.summary : undefined}>
          <span class="meta">
            {appearance()?.role}, {appearance()?.note}
          </span>
        </Show>
        <span class="meta">{texts.stage.state[appearance()?.status ?? 'down']}</span>
      </p>
      <FaultsButton id={props.id} />
      <Show when={views.problem()}>
        {(why) => <p class="problem">{words.inspector.viewFailed(why())}</p>}
      </Show>
      <Show when={node()}>
        {(it) => (
          <>
            <dl class="facts">
              <dt title={words.inspector.hints.incarnation}>{words.inspector.incarnation}</dt>
              <dd>{texts.count(it().incarnation)}</dd>
              <dt title={words.inspector.hints.clock}>{words.inspector.clock}</dt>
              <dd>
                {it().clockOffsetMs === 0
                  ? words.inspector.clockTrue
                  : words.inspector.clockOff(it().clockOffsetMs * 1000)}
              </dd>
              <dt title={words.inspector.hints.unsynced}>{words.inspector.unsynced}</dt>
              <dd>{texts.count(it().unsynced)}</dd>
            </dl>
            <Timers node={it()} />
            <Show when={it().state !== 'down'}>
              <h3>{words.inspector.log}</h3>
              <LogTable
                rows={it().log}
                log={appearance()?.summary?.log}
                epoch={epochWordAt(model.run(), props.id)}
              />
              <details class="state">
                <summary>{words.inspector.view}</summary>
                <pre class="plain">{JSON.stringify(it().view, undefined, 2)}</pre>
              </details>
            </Show>
          </>
        )}
      </Show>
    </>
  )
}

function Timers(props: { node: NodeView }): JSX.Element {
  const { model } = useApp()
  return (
    <Show when={props.node.timers.length > 0}>
      <h3>{words.inspector.timers}</h3>
      <dl class="facts">
        <For each={props.node.timers}>
          {(timer) => (
            <>
              <dt>{translateName('timer', timer.name)}</dt>
              <dd>{words.inspector.timerDue(timer.dueAt - model.player.shown().at)}</dd>
            </>
          )}
        </For>
      </dl>
    </Show>
  )
}

/** In a composed lab, each group has its own word for epochs. */
function epochWordAt(run: Run | undefined, id: NodeId): string {
  const group = run?.header.system?.groups.find(({ members }) => members.includes(id))
  return group?.epoch ?? run?.header.epoch ?? ''
}
