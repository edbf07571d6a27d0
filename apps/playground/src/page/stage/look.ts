import type { NodeId } from '@lockstep/process'
import type { ShownSummary } from '../../session/protocol.ts'
import type { Moment } from '../app/player.ts'
import type { Run } from '../run/run.ts'
import type { Life } from '../run/states.ts'
import { saySummary, speakerOf } from '../speech.ts'

/** The look of a node at one moment of the run. */
export interface NodeLook {
  readonly id: NodeId
  readonly name: string
  readonly role: string
  readonly note: string
  readonly life: Life
  readonly summary: ShownSummary | undefined
  /** What is left of the drawn timer, as a share of the longest one of that name. */
  readonly timerLeft: number | undefined
  readonly unsynced: number
  /** Microseconds; 0 is true time. */
  readonly clockOffset: number
}

/** Reads the look of a node from the run. */
export function lookAt(run: Run, id: NodeId, moment: Moment): NodeLook {
  const { row, at } = moment
  const life = run.lifeAt(id, row)
  const summary = run.summaries.after(id, row)
  const timer =
    life === 'down' || summary?.timer === undefined
      ? undefined
      : run.states.timer(id, summary.timer, row)
  // Timers of one name have one scale, so people see which one ends first.
  const span = run.states.spans.get(summary?.timer ?? '') ?? 0
  return {
    id,
    name: speakerOf(run).name(id),
    ...saySummary(run, summary),
    life,
    summary,
    timerLeft:
      timer === undefined || span <= 0
        ? undefined
        : Math.max(0, Math.min(1, (timer.dueAt - at) / span)),
    unsynced: run.states.unsynced.after(id, row) ?? 0,
    clockOffset: run.states.offsets.after(id, row) ?? 0,
  }
}
