import type { BoardCell, BoardRow } from '@lockstep/sim'
import { createMemo, For, type JSX } from 'solid-js'
import { useApp } from '../../app/context.ts'
import type { Run } from '../../run/run.ts'
import { epochVariable } from '../../stage/canvas-theme.ts'
import { translate, texts } from '../../texts.ts'

/** A participant's rows, with duplicates flagged. */
interface Section {
  readonly id: string
  readonly rows: readonly (BoardRow & { readonly isDuplicate: boolean })[]
}

/** The participants' values as rows of cells, such as ids split into fields. Duplicate keys are highlighted. */
export function BoardRows(props: { run: Run }): JSX.Element {
  const { model } = useApp()
  const sections = createMemo<readonly Section[]>(() => {
    const { row } = model.player.shown()
    const found = [...props.run.boards.all.keys()].map((id) => ({
      id,
      rows: props.run.boards.after(id, row) ?? [],
    }))
    const times = new Map<string, number>()
    for (const { key } of found.flatMap(({ rows }) => rows))
      if (key !== undefined) times.set(key, (times.get(key) ?? 0) + 1)
    return found
      .filter(({ rows }) => rows.length > 0)
      .map(({ id, rows }) => ({
        id,
        rows: rows.map((one) => ({ ...one, isDuplicate: (times.get(one.key ?? '') ?? 0) > 1 })),
      }))
  })
  return (
    <div class="board-rows" data-testid="board-rows">
      <For each={sections()} fallback={<p class="empty">{texts.pictures.empty}</p>}>
        {(owner) => (
          <section aria-label={owner.id}>
            <h3>{owner.id}</h3>
            <For each={owner.rows}>{(one) => <Row row={one} isDuplicate={one.isDuplicate} />}</For>
          </section>
        )}
      </For>
    </div>
  )
}

function Row(props: { row: BoardRow; isDuplicate: boolean }): JSX.Element {
  return (
    <div class="board-row" classList={{ twice: props.isDuplicate }}>
      <span class="board-title">{translate(props.row.title)}</span>
      <span class="board-cells">
        <For each={props.row.cells}>{(cell) => <Cell cell={cell} />}</For>
      </span>
    </div>
  )
}

function Cell(props: { cell: BoardCell }): JSX.Element {
  return (
    <span
      class="board-cell"
      style={{ '--epoch': epochVariable(props.cell.epoch), 'flex-grow': props.cell.width ?? 1 }}
      title={translate(props.cell.label)}
    >
      {props.cell.text}
    </span>
  )
}
