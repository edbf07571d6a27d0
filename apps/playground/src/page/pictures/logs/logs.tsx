import type { NodeId } from '@lockstep/process'
import type { FollowerLog, LogRow } from '@lockstep/sim'
import { createMemo, createSignal, For, type JSX, onCleanup, onMount, Show } from 'solid-js'
import { useApp } from '../app/context.ts'
import { createViews } from '../app/looking.ts'
import type { Run } from '../run/run.ts'
import { epochVariable } from '../stage/ink.ts'
import { texts } from '../texts.ts'

const cellPx = { wide: 40, narrow: 30 } as const
/** Below this width the cells are narrow, so that a log of usual length can be seen whole. */
const narrowPx = 720
const namePx = 64
const cellsMin = 8

/** The logs of all nodes below each other: a row for each node, and a cell with its epoch for each entry. */
export function Logs(props: { run: Run }): JSX.Element {
  const { model } = useApp()
  let box!: HTMLDivElement
  const [width, setWidth] = createSignal(600)
  onMount(() => {
    const sizes = new ResizeObserver(() => setWidth(box.clientWidth))
    sizes.observe(box)
    onCleanup(() => sizes.disconnect())
  })
  const row = (): number => model.player.shown().row
  const cell = (): number => (width() < narrowPx ? cellPx.narrow : cellPx.wide)
  const count = (): number => Math.max(cellsMin, Math.floor((width() - namePx) / cell()))
  /** The indexes of the columns. They move on when the longest log reaches the edge. */
  const indexes = createMemo<readonly number[]>(
    () => {
      const ends = props.run.nodesAt(row()).map((id) => endOf(props.run, id, row()))
      const first = Math.max(1, Math.max(0, ...ends) - count() + 2)
      return Array.from({ length: count() }, (_, i) => first + i)
    },
    [],
    { equals: (a, b) => a.length === b.length && a[0] === b[0] },
  )
  const nodes = createMemo(() => props.run.nodesAt(row()), [], { equals: isSameList })
  const selected = (): NodeId | undefined => {
    const selection = model.selection()
    return selection?.kind === 'node' ? selection.id : undefined
  }
  const views = createViews(model, () => selected() !== undefined)
  /** What the selected node knows of the others' logs, if it leads. */
  const followers = createMemo<ReadonlyMap<NodeId, FollowerLog>>(() => {
    const leader = views.nodes()?.find(({ id }) => id === selected())
    return new Map(leader?.followers.map((one) => [one.id, one]))
  })
  return (
    <div
      class="logs"
      ref={(element) => {
        box = element
      }}
      role="table"
      style={{ '--cell': `${cell()}px` }}
      aria-label={texts.board.logs}
      data-testid="logs"
    >
      <For each={nodes()}>
        {(id) => (
          <Log
            run={props.run}
            id={id}
            row={row()}
            indexes={indexes()}
            known={followers().get(id)}
          />
        )}
      </For>
    </div>
  )
}

function Log(props: {
  run: Run
  id: NodeId
  row: number
  indexes: readonly number[]
  /** What the selected leader knows of this log. */
  known: FollowerLog | undefined
}): JSX.Element {
  const { model } = useApp()
  const summary = () => props.run.summaries.after(props.id, props.row)
  const entries = createMemo(() => {
    const rows: readonly LogRow[] = props.run.logs.after(props.id, props.row) ?? []
    return new Map(rows.map((entry) => [entry.index, entry]))
  })
  const isDown = (): boolean => props.run.lifeAt(props.id, props.row) === 'down'
  const commit = (): number => summary()?.log?.commit ?? 0
  const markAt = (index: number): 'match' | 'next' | undefined => {
    if (props.known?.match === index) return 'match'
    return props.known?.next === index ? 'next' : undefined
  }
  const markText = (index: number): string | undefined => {
    const mark = markAt(index)
    return mark && texts.board[mark]
  }
  return (
    <div class="log" role="row" classList={{ down: isDown() }}>
      <button
        type="button"
        class="log-name"
        role="rowheader"
        style={{ '--epoch': epochVariable(summary()?.epoch) }}
        onClick={() => model.select({ kind: 'node', id: props.id })}
      >
        {props.id}
      </button>
      <For each={props.indexes}>
        {(index) => (
          <Show
            when={entries().get(index)}
            fallback={
              <span
                class="cell none"
                role="cell"
                data-mark={markAt(index)}
                title={markText(index)}
              />
            }
          >
            {(entry) => (
              <span
                class="cell"
                role="cell"
                classList={{ settled: index <= commit() }}
                data-mark={markAt(index)}
                style={{ '--epoch': epochVariable(entry().epoch) }}
                title={[texts.board.entry(index, entry().text, index <= commit()), markText(index)]
                  .filter(Boolean)
                  .join(' · ')}
              >
                {entry().label ?? entry().epoch}
              </span>
            )}
          </Show>
        )}
      </For>
    </div>
  )
}

function endOf(run: Run, id: NodeId, row: number): number {
  return run.summaries.after(id, row)?.log?.end ?? 0
}

function isSameList(a: readonly string[], b: readonly string[]): boolean {
  return a.join() === b.join()
}
