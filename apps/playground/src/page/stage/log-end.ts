import type { NodeId } from '@lockstep/process'
import type { Run } from '../run/run.ts'
import { speakerOf } from '../translate-run.ts'

/** A log entry below a node. */
export interface LogEndCell {
  readonly text: string
  readonly epoch: number
  readonly isCommitted: boolean
}

/** The last entries of a node's log that are not bookkeeping. */
export function logEndOf(run: Run, id: NodeId, row: number, count: number): readonly LogEndCell[] {
  const { end = 0, commit = 0 } = run.summaries.after(id, row)?.log ?? {}
  const entries = (run.logs.after(id, row) ?? []).filter(
    (one) => one.index <= end && !one.isRoutine,
  )
  return entries
    .slice(Math.max(0, entries.length - count))
    .map(({ index, epoch, short, text }) => ({
      text: speakerOf(run).say(short ?? text),
      epoch,
      isCommitted: index <= commit,
    }))
}
