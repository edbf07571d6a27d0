import type { NodeId } from '@lockstep/process'
import type { LogRow } from '@lockstep/sim'
import { speakerOf } from '../../speech.ts'
import { say, texts } from '../../texts.ts'
import type { Shot } from '../shot.ts'
import { type Standing, standingOf } from '../standing.ts'
import { type Column, columnsOf } from './columns.ts'

/** What a log has in one column. `older` is an entry or a gap whose contents the page does not hold. */
export interface LogCell {
  readonly column: Column
  readonly is: 'none' | 'older' | 'committed' | 'uncommitted'
  readonly epoch?: number
  /** The epoch as people write it: `t2`, or `1:5` for a zxid. */
  readonly stamp?: string
  readonly value?: string
  readonly title?: string
  /** Whether another node has committed another entry at this index. */
  readonly isWrong?: boolean
  readonly isInWindow?: boolean
}

/** One node's log. */
export interface LogLine extends Standing {
  /** The block that stands for the first columns. */
  readonly snapshot: { readonly columns: number; readonly text: string } | undefined
  readonly cells: readonly LogCell[]
  readonly machine: string | undefined
  readonly window: string | undefined
}

/** The logs of all nodes, aligned by index. */
export interface LogTable {
  readonly columns: readonly Column[]
  readonly lines: readonly LogLine[]
  readonly hasMachines: boolean
  /** The indexes at which two different entries are committed. */
  readonly conflicts: readonly number[]
}

/** The widths that the style sheet gives the names, the state machines and at least each cell. */
const widthsPx = { name: 120, narrowName: 64, machine: 130, cell: 74 } as const
const narrowPx = 560
/** Short logs get no more columns than these, so that their cells have room for values. */
const shortLogColumns = 6

export function logTable(shot: Shot, width: number): LogTable {
  const { run, moment } = shot
  const logs = run.nodesAt(moment.row).flatMap((id) => {
    const log = run.summaries.after(id, moment.row)?.log
    return log === undefined ? [] : [{ id, compacted: 0, ...log }]
  })
  const hasMachines = logs.some(
    ({ id }) => run.portraits.after(id, moment.row)?.machine !== undefined,
  )
  const committed = logs.flatMap(({ id, commit }) =>
    entriesOf(shot, id).filter(({ index }) => index <= commit),
  )
  const epochs = new Map(committed.map(({ index, epoch }) => [index, epoch]))
  const wrong = committed.filter(({ index, epoch }) => epochs.get(index) !== epoch)
  const conflicts = [...new Set(wrong.map(({ index }) => index))]
  const beside =
    width < narrowPx ? widthsPx.narrowName : widthsPx.name + (hasMachines ? widthsPx.machine : 0)
  const last = Math.max(0, ...logs.map(({ end }) => end))
  const fitting = Math.max(3, Math.floor((width - beside) / widthsPx.cell))
  const columns = columnsOf(
    last,
    [...conflicts, ...logs.flatMap(({ end, compacted, commit }) => [end, compacted, commit])],
    Math.min(fitting, Math.max(shortLogColumns, last)),
  )
  const lines = logs.map((log) => lineOf(shot, log, columns, conflicts))
  return { columns, lines, hasMachines, conflicts }
}

interface Log {
  readonly id: NodeId
  readonly end: number
  readonly commit: number
  readonly compacted: number
}

function lineOf(
  shot: Shot,
  log: Log,
  columns: readonly Column[],
  conflicts: readonly number[],
): LogLine {
  const { run, moment } = shot
  const speaker = speakerOf(run)
  const standing = standingOf(shot, log.id)
  // A log survives a crash, but what was in memory does not.
  const inMemory = standing.life === 'down' ? undefined : run.portraits.after(log.id, moment.row)
  const { machine, window } = inMemory ?? {}
  const entries = new Map(entriesOf(shot, log.id).map((entry) => [entry.index, entry]))
  // A gap stands for the indexes after the column before it.
  const indexAt = (i: number): number => {
    const column = columns[i] ?? 0
    return column === 'gap' ? indexAt(i - 1) + 1 : column
  }
  const cells = columns.flatMap((column, i): LogCell[] => {
    const index = indexAt(i)
    if (index <= log.compacted) return []
    const entry = column === 'gap' ? undefined : entries.get(index)
    if (entry === undefined) return [{ column, is: index <= log.end ? 'older' : 'none' }]
    const isCommitted = index <= log.commit
    const cell: LogCell = {
      column,
      is: isCommitted ? 'committed' : 'uncommitted',
      epoch: entry.epoch,
      stamp: entry.label ?? `${run.opening.epoch.charAt(0)}${entry.epoch}`,
      value: speaker.say(entry.short ?? entry.text),
      title: texts.pictures.entry(index, say(entry.text), isCommitted),
      isWrong: isCommitted && conflicts.includes(index),
      isInWindow: window !== undefined && window.from <= index && index <= window.to,
    }
    return [cell]
  })
  const covered = columns.length - cells.length
  return {
    ...standing,
    snapshot:
      covered === 0
        ? undefined
        : { columns: covered, text: texts.pictures.snapshot(log.compacted) },
    cells,
    machine: machine === undefined ? undefined : speaker.say(machine),
    window: window && speaker.say(window.label),
  }
}

function entriesOf({ run, moment: { row } }: Shot, id: NodeId): readonly LogRow[] {
  const { compacted = 0, end = 0 } = run.summaries.after(id, row)?.log ?? {}
  return (run.logs.after(id, row) ?? []).filter(({ index }) => index > compacted && index <= end)
}
