/** What the boxes and arrows of an architecture show at a moment. */
import type { NodeId } from '@lockstep/process'
import { type Box, type BoxRow, finalReaderId, type GroupOutline } from '@lockstep/sim'
import type { OperationCard } from '../../../session/protocol.ts'
import type { Run } from '../../run/run.ts'
import { appearanceAt, type NodeAppearance } from '../../stage/appearance.ts'
import { texts } from '../../texts.ts'
import { speakerOf } from '../../translate-run.ts'
import type { PictureInput } from '../picture-input.ts'

/** A server in its group's box. */
export interface Member extends NodeAppearance {
  /** Fits into a small node; empty if nothing needs to tell it from others. */
  readonly label: string
  /** Whether it has no link to most of the other members. */
  readonly isCutOff: boolean
  readonly rows: readonly HeldRow[]
}

/** A line of a card, in the language of the page. */
export interface HeldRow {
  readonly name: string
  readonly value: string
  readonly isWrong: boolean
  readonly colour: number | undefined
}

/** The rows of all members of a box, unless its tier is crowded. */
const rowsMax = 4
const firstRows = 2
const labelMax = 3

/** An ensemble shows only its nodes, because its replicas hold the same. */
export function isEnsemble(run: Run, { members }: GroupOutline): boolean {
  const hasLog = (id: NodeId): boolean => run.summaries.all.get(id)?.values[0]?.log !== undefined
  return members.length > 2 || members.some(hasLog)
}

/** The most rows that a member ever shows. Its box keeps room for them, so that nothing moves while playing. */
export function rowsReserved(run: Run, group: GroupOutline, rows = rowsMax): number {
  if (isEnsemble(run, group)) return 0
  const most = rowsShown(group, rows)
  let reserved = 0
  for (const id of group.members)
    for (const { boxes = [] } of run.portraits.all.get(id)?.values ?? []) {
      reserved = Math.max(reserved, linesOf(boxes, most).length)
      if (reserved === most) return most
    }
  return reserved
}

/** The first rows with their notes, which usually are totals. Then the last rows, and wrong ones above all. */
export function linesOf(boxes: readonly Box[], count: number): readonly BoxRow[] {
  const rows = boxes.flatMap((box) => box.rows)
  const first = rows
    .slice(0, firstRows)
    .flatMap((row) => (row.note === undefined ? [row] : [row, { name: row.note }]))
    .slice(0, count)
  const rest = rows.slice(firstRows)
  const ranked = rest.toSorted((a, b) => Number(a.isWrong === true) - Number(b.isWrong === true))
  const last = ranked.toReversed().slice(0, count - first.length)
  return [...first, ...rest.filter((row) => last.includes(row))]
}

export function membersOf(
  { run, moment }: PictureInput,
  group: GroupOutline,
  rows = rowsMax,
): readonly Member[] {
  const { members } = group
  const { row } = moment
  return members.map((id) => {
    const appearance = appearanceAt(run, id, moment)
    // A simulation starts all servers at once, so before that none is down. A live one is until its process runs.
    const isUnstarted = appearance.summary === undefined && run.header.world !== 'live'
    const status = isUnstarted ? 'up' : appearance.status
    const boxes = isEnsemble(run, group) ? [] : (run.portraits.after(id, row)?.boxes ?? [])
    const kept = boxes.filter(({ isDurable }) => isDurable === true || status !== 'down')
    const unreachable = members.filter((peer) => isCut(run, id, peer, row))
    // A lab that has no epochs gets this note by default.
    const note = appearance.summary?.note === `${run.header.epoch} 0` ? '' : appearance.note
    return {
      ...appearance,
      status,
      note: note === '' && boxes.length > 0 ? texts.pictures.empty : note,
      label: labelOf(id, members.length),
      isCutOff: unreachable.length > (members.length - 1) / 2,
      rows: linesOf(kept.map(withNotesAsValues), rowsShown(group, rows)).map((line) =>
        heldRow(run, line),
      ),
    }
  })
}

/** A note needs no line of its own where its row has no value. */
function withNotesAsValues(box: Box): Box {
  const rows = box.rows.map((row) => {
    const { note, ...rest } = row
    return row.value === undefined && note !== undefined ? { ...rest, value: note } : row
  })
  return { ...box, rows }
}

function heldRow(run: Run, { name, value = '', isWrong = false, colour }: BoxRow): HeldRow {
  const speaker = speakerOf(run)
  return { name: speaker.say(name), value: speaker.say(value), isWrong, colour }
}

/** The operations that have begun, in that order. The final reads are not part of the work. */
export function begunOperations({ run, moment }: PictureInput): readonly OperationCard[] {
  return run.operations.filter(
    ({ client, invokedAt }) =>
      moment.row >= 0 && invokedAt <= moment.at && run.clientOf(client) !== finalReaderId,
  )
}

export function hasEnded({ endedAt }: OperationCard, at: number): boolean {
  return endedAt !== undefined && endedAt <= at
}

function rowsShown({ members }: GroupOutline, rows: number): number {
  return Math.floor(rows / members.length)
}

export function isCut(run: Run, one: NodeId, other: NodeId, row: number): boolean {
  return run.states.link(one, other, row).cut || run.states.link(other, one, row).cut
}

/** 'sentinel2' becomes 's2', and 'replica' 'rep'. */
function labelOf(id: NodeId, members: number): string {
  if (id.length <= labelMax) return id
  if (members === 1) return ''
  const number = /\d{1,2}$/.exec(id)?.[0]
  return number === undefined ? id.slice(0, labelMax) : id.charAt(0) + number
}
