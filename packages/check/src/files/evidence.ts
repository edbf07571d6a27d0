import { shortened } from '../columns/value.ts'
import { type HistoryFile, recordingOf } from './history-file.ts'
import { requestAt, requestText } from './requests.ts'

/** An operation that a verdict or anomaly cites, as recorded in the file. */
export interface Witness {
  readonly id: number
  readonly client: string
  /** The line of its invocation. */
  readonly line: number
  /** The request and its response. */
  readonly text: string
  /** Its completion type: succeeded, failed without effect, or indeterminate. */
  readonly ending: 'ok' | 'fail' | 'info'
  readonly calledAt: number
  /** Infinity if its outcome is unknown. */
  readonly endedAt: number
}

const textLengthMax = 400

/** Finds operations by their ids, in the order of their invocations. */
export function witnessesOf(file: HistoryFile, ids: Iterable<number>): readonly Witness[] {
  const wanted = new Set(ids)
  if (wanted.size === 0) return []
  const { calls, lines } = recordingOf(file)
  const witnesses: Witness[] = []
  for (let row = 0; row < calls.count; row++) {
    if (!wanted.has(calls.id[row]!)) continue
    const request = requestAt(calls, row)
    const { id, client, status: ending, calledAt, index } = request
    const endedAt = ending === 'info' ? Number.POSITIVE_INFINITY : request.endedAt
    const text = shortened(requestText(request), textLengthMax)
    witnesses.push({ id, client, line: lines[index] ?? 1, text, ending, calledAt, endedAt })
  }
  return witnesses
}
