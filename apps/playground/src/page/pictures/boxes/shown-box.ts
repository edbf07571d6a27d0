import type { Box, BoxRow, Speaker } from '@lockstep/sim'
import { texts } from '../../texts.ts'

/** A box in the language of the page. */
export interface ShownBox {
  readonly title: string
  readonly note: string
  readonly rows: readonly ShownRow[]
  /** The placeholder for an empty box. */
  readonly placeholder: string
}

export interface ShownRow extends Pick<BoxRow, 'depth' | 'share' | 'colour' | 'isWrong'> {
  readonly name: string
  readonly value: string
  readonly note: string
  /** Whether the box did not have this row before its last change. */
  readonly isNew: boolean
}

const rowsMax = 20

/** `before` is the box as it was before its last change, if that change is recent. */
export function shownBox(
  speaker: Speaker,
  { title, note = '', rows }: Box,
  before?: Box,
): ShownBox {
  const old = new Set(before?.rows.map(identityOf))
  const shown = rows.slice(0, rowsMax).map(
    (row): ShownRow => ({
      ...row,
      name: speaker.say(row.name),
      value: speaker.say(row.value ?? ''),
      note: speaker.say(row.note ?? ''),
      isNew: before !== undefined && !old.has(identityOf(row)),
    }),
  )
  const rest = {
    name: texts.pictures.more(rows.length - rowsMax),
    value: '',
    note: '',
    isNew: false,
  }
  return {
    title: speaker.say(title),
    note: speaker.say(note),
    rows: rows.length > rowsMax ? [...shown, rest] : shown,
    placeholder: texts.pictures.empty,
  }
}

function identityOf({ name, value }: BoxRow): string {
  return JSON.stringify([name, value])
}
