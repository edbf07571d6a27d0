import type { TracedBox } from '@lockstep/patterns/lab'
import { Index, type JSX, Show } from 'solid-js'
import { BoxView } from '../pictures/boxes/box.tsx'
import type { ShownBox } from '../pictures/boxes/shown-box.ts'
import { translateCaption, texts } from '../texts.ts'

/** Boxes side by side. Rows that the boxes `before` did not have are marked as new. */
export function TracedBoxes(props: {
  boxes: readonly TracedBox[]
  before: readonly TracedBox[] | undefined
}): JSX.Element {
  return (
    <Show when={props.boxes.length > 0}>
      <div
        class="traced-boxes"
        role="group"
        aria-label={texts.pictures.kinds.boxes}
        tabindex="0"
        data-count={props.boxes.length}
        data-testid="boxes"
      >
        <Index each={props.boxes}>
          {(box, i) => <BoxView box={shown(box(), props.before?.[i] ?? box())} />}
        </Index>
      </div>
    </Show>
  )
}

function shown({ id, title, note, noteId, rows }: TracedBox, before: TracedBox): ShownBox {
  return {
    title: translateCaption(title, id),
    note: translateCaption(note, noteId),
    placeholder: texts.pictures.empty,
    rows: rows.map((row) => ({
      ...row,
      value: row.value ?? '',
      note: translateCaption(row.note, row.noteId),
      isNew: !before.rows.some(({ name, value }) => name === row.name && value === row.value),
    })),
  }
}
