import type { History } from '@lockstep/process'
import { warnOfMisspelling } from '@lockstep/process/internal'
import { callTableOf } from '../columns/call-table.ts'
import { Tape } from '../columns/tape.ts'
import type { Value } from '../columns/value.ts'
import { EventReader } from './event-reader.ts'
import { type FileLimits, fileLimits, HistoryFileError, checkLength } from './history-file-error.ts'
import { Recorder } from './recorder.ts'
import { eventsOf, type Recording } from './recording.ts'
import { isTable, TableReader } from './text-table.ts'

/** A parsed history file, with the line of each event. */
export interface HistoryFile {
  /**
   * From Jepsen's maps, an operation is `{ f, value }`, with `key` and `final?` if it has them, and its
   * response is the `value` of its completion. Its id and its times are positions in the file, from 0, as in
   * Jepsen's `:index`.
   */
  readonly history: History<Value, Value>
  /** The line of each event. */
  readonly lines: readonly number[]
}

/** The columns behind each parsed file. Event objects are created lazily. */
const recordings = new WeakMap<HistoryFile, Recording>()

/**
 * Reads Jepsen's EDN or `history.txt`, elle-cli's JSON, or JSON Lines with one `HistoryEvent` in each line.
 * `text` is the whole text, or its chunks.
 *
 * Integers and decimals stay exact, and a keyword equals its name. Balances and counter values may be numbers in
 * strings. Any other value, key or id that occurs both as a string and in another type is refused.
 *
 * `:node`, `:thread`, `:op-index`, `:latency`, `:error`, `:exception`, `:debug` and `:comment` are skipped.
 * `ignoreFields` also takes `index`, `time`, `key`, `final?`, a transaction's `f`, and `op.NAME` in Lockstep's
 * format. A transaction's `:f` is `txn`, `read`, `write`, `append`, or one other name in the whole file.
 *
 * @throws `HistoryFileError` with the line of the first error.
 */
export async function readHistory(
  text: string | Iterable<string> | AsyncIterable<string>,
  limits: Partial<FileLimits> = {},
): Promise<HistoryFile> {
  warnOfMisspelling(limits, [
    'depthMax',
    'tokenLengthMax',
    'eventLengthMax',
    'fileLengthMax',
    'eventsMax',
  ])
  const all = { ...fileLimits, ...limits }
  const tape = new Tape()
  const recorder = new Recorder(tape, all.eventsMax)
  const events = new EventReader(tape, (at, line) => recorder.add(at, line), all)
  let reader: EventReader | TableReader | undefined
  let length = 0
  for await (const chunk of typeof text === 'string' ? [text] : text) {
    if (typeof chunk !== 'string')
      throw new HistoryFileError(
        'syntax',
        events.line,
        "a chunk is not a string. Read the file as 'utf8'",
      )
    checkLength((length += chunk.length), all.fileLengthMax, 'the file', events.line)
    if (reader === undefined && /\S/.test(chunk))
      reader = isTable(chunk) ? new TableReader(events, all.eventLengthMax) : events
    const next = reader ?? events
    next.push(chunk)
  }
  reader?.end()
  return fileOf({ ...recorder.end(), isTable: reader instanceof TableReader })
}

function fileOf(recording: Recording): HistoryFile {
  let history: HistoryFile['history'] | undefined
  let lines: HistoryFile['lines'] | undefined
  const file = {
    get history() {
      return (history ??= eventsOf(recording.calls))
    },
    get lines() {
      return (lines ??= Array.from(recording.lines))
    },
  }
  recordings.set(file, recording)
  return file
}

/** @throws `MalformedHistory` if a hand-built `HistoryFile` is invalid. */
export function recordingOf(file: HistoryFile): Recording {
  const recording = recordings.get(file)
  if (recording !== undefined) return recording
  return {
    calls: callTableOf(file.history),
    lines: file.lines,
    hasRealTime: true,
    unknownFields: new Map(),
  }
}
