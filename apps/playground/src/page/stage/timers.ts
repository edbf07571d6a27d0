import type { NodeId } from '@lockstep/process'
import type { Moment } from '../playback/player.ts'
import type { Run } from '../run/run.ts'

/** The arc around a node. */
export interface ShownTimer {
  readonly id: NodeId
  /** The remaining time, as a fraction of the longest timer of that name. So people see which one ends first. */
  readonly left: number
  /** Whether it has run for longer than heartbeats allow, so that it may fire. */
  readonly isOverdue: boolean
}

/** Heartbeats reset a timer before it has run for this fraction of its longest duration. */
const usualShareMax = 0.25

/** The timers of the running nodes among some participants. */
export function timersAt(
  run: Run,
  { at, row }: Moment,
  ids: readonly NodeId[],
): readonly ShownTimer[] {
  return ids.flatMap((id) => {
    const { timer: name = '', shape } = run.summaries.after(id, row) ?? {}
    const timer = run.states.timer(id, name, row)
    const spanUs = run.states.spans.get(name) ?? 0
    if (timer === undefined || spanUs <= 0 || run.statusAt(id, row) !== 'up') return []
    const isLeader = shape === 'double-ring'
    const isOverdue =
      shape === 'dotted' || (!isLeader && at - timer.armedAt > usualShareMax * spanUs)
    return { id, left: Math.max(0, Math.min(1, (timer.dueAt - at) / spanUs)), isOverdue }
  })
}
