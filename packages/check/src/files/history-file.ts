import type { History } from '@lockstep/process'
import { callTableOf } from '../columns/call-table.ts'
import { Tape } from '../columns/tape.ts'
import type { Value } from '../columns/value.ts'
import { EventReader } from './event-reader.ts'
import { type FileLimits, fileLimits, HistoryFileError, keepWithin } from './history-file-error.ts'
import { Recorder } from './recorder.ts'
import { eventsOf, type Recording } from './recording.ts'
import { isTable, TableReader } from './text-table.ts'

/** A history, and where its events stand in their file. */
export interface HistoryFile {
  /**
   * From Jepsen's maps, an operation is `{ f, value }`, with `key` and `final?` if it has them, and its answer is
   * the `value` of its end. Its id and its times are places in the file, from 0, as in Jepsen's `:index`.
   */
  readonly history: History<Value, Value>
  /** The line of each event. */
  readonly lines: readonly number[]
}

/** The columns behind each file that was read. Its events become objects only if somebody asks for them. */
const recordings = new WeakMap<HistoryFile, Recording>()

/**
 * Reads Jepsen's EDN or `history.txt`, elle-cli's JSON, or JSON Lines with one `HistoryEvent` in each line. `text`
 * is the whole text, or its pieces.
 *
 * @throws `HistoryFileError` with the line of the first mistake.
 */
export async function readHistory(
  text: string | Iterable<string> | AsyncIterable<string>,
  limits: Partial<FileLimits> = {},
): Promise<HistoryFile> {
  const all = { ...fileLimits, ...limits }
  const tape = new Tape()
  const recorder = new Recorder(tape, all.eventsMax)
  const events = new EventReader(tape, (at, line) => recorder.add(at, line), all)
  let reader: EventReader | TableReader | undefined
  let length = 0
  for await (const piece of typeof text === 'string' ? [text] : text) {
    if (typeof piece !== 'string')
      throw new HistoryFileError(
        'syntax',
        events.line,
        "a piece is no string. Read the file as 'utf8'",
      )
    keepWithin((length += piece.length), all.fileLengthMax, 'the file', events.line)
    if (reader === undefined && /\S/.test(piece))
      reader = isTable(piece) ? new TableReader(events, all.eventLengthMax) : events
    const next = reader ?? events
    next.push(piece)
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

/** @throws `MalformedHistory` for a file that a program put together, if no clients can have recorded it. */
export function recordingOf(file: HistoryFile): Recording {
  const recording = recordings.get(file)
  if (recording !== undefined) return recording
  return {
    calls: callTableOf(file.history),
    lines: file.lines,
    hasRealTime: true,
    strangeFields: new Map(),
  }
}
