/** What one server holds at a moment, as the rows of its card. */
import type { NodeId } from '@lockstep/process'
import type { BoxRow, Label, Portrait } from '@lockstep/sim'
import { countUpTo } from '../../../run/changes.ts'
import type { PictureInput } from '../../picture-input.ts'
import { systemTexts } from '../texts.ts'

/** The first rows usually are totals. */
const totalsMax = 2

/** All that a server holds. One that is down holds only what is on its disk. */
export function rowsHeldBy(input: PictureInput, id: NodeId): readonly BoxRow[] {
  const { run, moment } = input
  const portrait = run.portraits.after(id, moment.row) ?? {}
  const { boxes = [], spans = [], bits = [], machine } = portrait
  const isDown = run.statusAt(id, moment.row) === 'down'
  const stored = boxes.flatMap(({ title, rows, isDurable }, index) => {
    if (isDown && isDurable !== true) return []
    return index === 0 ? rows : rows.map((row) => titled(title, row))
  })
  if (isDown) return stored
  const log = run.summaries.after(id, moment.row)?.log
  if (log !== undefined)
    return [
      { name: systemTexts.entries, value: `${log.commit}` },
      ...(machine === undefined ? [] : [{ name: machine }]),
    ]
  const shownSpans = spans.filter(({ isWrong }) =>
    isWrong === true ? !stored.some((row) => row.isWrong) : boxes.length === 0,
  )
  const newest = boxes.length === 0 ? bits.slice(-1) : []
  return [
    ...stored,
    ...(stored.length > 0 ? expiryOf(input, id, portrait) : []),
    ...shownSpans.map((span) => ({ ...span, name: span.label })),
    ...newest.map(({ value }) => ({ name: value, note: systemTexts.latestId })),
  ]
}

/** Cards have no room for the titles of boxes, so rows carry them. A bare name becomes the title's value. */
function titled(title: Label, row: BoxRow): BoxRow {
  const isBare = row.value === undefined && row.note === undefined
  return isBare ? { ...row, name: title, value: row.name } : { note: title, ...row }
}

/** The time that is left of the only thing with a TTL that a server holds. */
function expiryOf({ run, moment }: PictureInput, id: NodeId, { spans = [] }: Portrait): BoxRow[] {
  const [forMs, ...others] = spans.flatMap((span) => span.forMs ?? [])
  if (forMs === undefined || others.length > 0) return []
  const { rows } = run.portraits.of(id)
  const passedUs = moment.at - run.timeOf(rows[countUpTo(rows, moment.row) - 1] ?? 0)
  const value = systemTexts.seconds(Math.max(0, forMs / 1e3 - passedUs / 1e6))
  return [{ name: systemTexts.expiresIn, value }]
}

/** The rows that fit, in their order. Wrong ones are kept above all, then the totals, the coloured and the newest. */
export function fitting<Row extends Pick<BoxRow, 'isWrong' | 'colour'>>(
  rows: readonly Row[],
  count: number,
): readonly Row[] {
  const rankOf = ({ isWrong, colour = 0 }: Row, index: number): number => {
    if (isWrong === true) return 4 * rows.length + index
    if (index < Math.min(totalsMax, Math.ceil(count / 2))) return 3 * rows.length - index
    return colour > 0 ? 2 * rows.length - index : index
  }
  const ranks = rows.map(rankOf)
  return rows.filter((_, i) => ranks.filter((rank) => rank > (ranks[i] ?? 0)).length < count)
}
