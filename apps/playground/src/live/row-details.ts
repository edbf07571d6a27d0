/** Answers a page's questions about one row of a live run. Both functions throw a `Refusal` if it is too old. */
import { refusal } from '@lockstep/process/internal'
import type { Lab } from '@lockstep/sim'
import { describeStep } from '@lockstep/sim/internal'
import type { FromSession } from '../session/protocol.ts'
import { type LiveFeed, noteOf } from './feed.ts'

interface RowRequest {
  readonly request: number
  readonly row: number
}

export function toldRow(lab: Lab, feed: LiveFeed, { request, row }: RowRequest): FromSession {
  const event = feed.event(row)
  if (event === undefined) throw refusal('no-step.old', 'Row {row} is from too long ago.', { row })
  const note = noteOf(event)
  if (note !== undefined)
    return { type: 'told', request, row, text: `${note.text}.`, facts: [note.fact] }
  const data = event.kind === 'deliver' ? feed.event(event.cause)?.data : event.data
  return { type: 'told', request, row, ...describeStep(lab, [{ ...event, data }]) }
}

export function messageOfRow(feed: LiveFeed, { request, row }: RowRequest): FromSession {
  const event = feed.event(row)
  const message = event?.kind === 'send' ? event.data : undefined
  if (message !== undefined) return { type: 'message', request, row, message }
  throw refusal('no-message.old', 'Row {row} carries no message, or one from too long ago.', {
    row,
  })
}
