import type { LogRow, Summary } from '@lockstep/sim'
import { createMemo, type JSX, Show } from 'solid-js'
import { useApp } from '../../app/context.ts'
import { VirtualList } from '../../parts/virtual-list.tsx'
import { translateEpoch, translateLabel } from '../../translate-run.ts'
import { epochVariable } from '../../stage/canvas-theme.ts'
import { words } from '../form/words.ts'

const rowHeight = 22
const rowsShown = 10

/** A replicated log. Applied, committed and merely written entries look different. */
export function LogTable(props: {
  rows: readonly LogRow[]
  log: Summary['log']
  /** The lab's word for epochs, such as 'term'. */
  epoch: string
}): JSX.Element {
  const { model } = useApp()
  const commit = (): number => props.log?.commit ?? 0
  const active = createMemo(() => props.rows.findLastIndex(({ index }) => index <= commit()))
  const stateOf = ({ index }: LogRow): string => {
    if (index <= (props.log?.applied ?? 0)) return words.inspector.applied
    return index <= commit() ? words.inspector.committed : ''
  }
  return (
    <Show when={props.rows.length > 0} fallback={<p class="empty">{words.inspector.noLog}</p>}>
      <div
        class="log-table"
        style={{ height: `${Math.min(rowsShown, props.rows.length) * rowHeight + 2}px` }}
      >
        <VirtualList
          items={props.rows}
          rowHeight={rowHeight}
          label={words.inspector.log}
          active={active()}
        >
          {(row) => (
            <div class="log-row" classList={{ tentative: row.index > commit() }}>
              <span class="index">{row.index}</span>
              <span
                class="epoch"
                style={{ '--epoch': epochVariable(row.epoch) }}
                title={
                  row.label === undefined
                    ? translateEpoch(props.epoch, row.epoch)
                    : translateLabel(model.run(), row.label, row.labelFact)
                }
              >
                {row.label ?? row.epoch}
              </span>
              <code title={row.text}>{row.text}</code>
              <span class="meta">{stateOf(row)}</span>
            </div>
          )}
        </VirtualList>
      </div>
    </Show>
  )
}
