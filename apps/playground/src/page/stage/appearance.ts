import type { NodeId } from '@lockstep/process'
import type { ShownSummary } from '../../session/protocol.ts'
import type { Moment } from '../playback/player.ts'
import type { Run } from '../run/run.ts'
import type { NodeStatus } from '../run/states.ts'
import { translateSummary, speakerOf } from '../translate-run.ts'

/** A node's appearance at the cursor. */
export interface NodeAppearance {
  readonly id: NodeId
  readonly name: string
  readonly role: string
  readonly note: string
  readonly status: NodeStatus
  readonly summary: ShownSummary | undefined
  readonly unsynced: number
  /** Microseconds; 0 is true time. */
  readonly clockOffset: number
}

/** Derives a node's appearance from the run. */
export function appearanceAt(run: Run, id: NodeId, { row }: Moment): NodeAppearance {
  const status = run.statusAt(id, row)
  const summary = run.summaries.after(id, row)
  return {
    id,
    name: speakerOf(run).name(id),
    ...translateSummary(run, summary),
    status,
    summary,
    unsynced: run.states.unsynced.after(id, row) ?? 0,
    clockOffset: run.states.offsets.after(id, row) ?? 0,
  }
}
