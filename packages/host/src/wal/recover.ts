import * as v from 'valibot'
import { type Codec, codecOf, plain, ShapesSchema } from '../codec.ts'
import { CorruptLogError } from '../host-error.ts'
import type { Files } from './files.ts'
import { type Frame, findFrame, readFrame } from './frame.ts'
import { readEntries } from './read-entries.ts'
import { readSnapshotFile } from './read-snapshot.ts'
import type { WalRules } from './rules.ts'
import { SavedLog } from './saved-log.ts'
import {
  decodeSegmentHeader,
  type FoundSegment,
  type SegmentHeader,
  segmentName,
  segmentNumber,
} from './segment.ts'
import { isSnapshotName, type SnapshotMarker, SnapshotMarkerSchema } from './snapshot.ts'

/**
 * The last write before a crash, if only a part of it reached the disk. Nothing in it was ever
 * reported as durable.
 */
export interface TornTail {
  readonly file: string
  readonly offset: number
  /** Describes the data at that offset. */
  readonly found: string
}

/** The content of a directory. */
export interface RecoveredLog {
  readonly saved: SavedLog
  /** The position of the next append. */
  readonly next: number
  /** The last incarnation that wrote, or 0 on an empty disk. */
  readonly incarnation: number
  /** The segments in use, in order and without a gap. */
  readonly segments: readonly FoundSegment[]
  /** The snapshot in use. */
  readonly snapshotFile: { readonly name: string; readonly bytes: number } | undefined
  readonly torn: TornTail | undefined
  /** Files of the log that are no longer needed. */
  readonly stale: readonly string[]
}

/**
 * Verifies a directory without changing it. It keeps the snapshot, and none of the entries.
 *
 * A crash can tear only the last frame of the last segment: one write runs at a time, and a segment
 * begins only when the segment before it is durable. Any other damage means that bytes changed
 * after they were synced. Then the entries after them cannot be trusted either, and recovery
 * refuses the log.
 *
 * A crash cannot shorten or remove the last segment either. The file has its full length before it
 * gets its name. Once the name is durable, the segment before says in its last frame that this file
 * exists. Only then does the first entry go into it.
 *
 * The examples show the end of a log. `[a]` is a whole frame, `[b~` a damaged one, `[>]` says that
 * a next segment exists, and dots are unused space.
 *
 * | end of the log | what happened | recovery |
 * |---|---|---|
 * | `[a][b]......` | a clean end | keeps a and b |
 * | `[a][b][c~...` | a crash during the write of c | keeps a and b, reports c as a torn tail |
 * | `[a][b~[c]...` | b was durable before c was written, so b changed later | refuses the log |
 * | `[a][b~` and a next segment | b was whole when the next segment began | refuses the log |
 * | `[a][b]` | the file was longer when it began | refuses the log |
 * | `[a][b][>]` | the next segment was lost | refuses the log |
 *
 * @throws `CorruptLogError` if the log or its snapshot is damaged in a way that a crash cannot
 * cause.
 */
export async function recover(files: Files, rules: WalRules): Promise<RecoveredLog> {
  const names = await files.list()
  const numbers = names.flatMap((name) => segmentNumber(name) ?? []).sort((a, b) => a - b)
  const run = contiguousEnd(numbers)
  const reader = new LogReader(rules)
  for (const number of run) {
    const name = segmentName(number)
    reader.segment(name, number, await files.read(name), number === run.at(-1))
  }
  const present = names.filter(isSnapshotName).sort()
  reader.finish(present)
  const snapshotName = rules.chooseSnapshot(reader.marker, present)
  const content =
    snapshotName === undefined
      ? undefined
      : await readSnapshot(files, snapshotName, present, reader.marker)
  const used = new Set(reader.segments.map((segment) => segmentName(segment.number)))
  return {
    saved: new SavedLog(content?.snapshot, reader.first, () =>
      readEntries(files, reader.segments, reader.first, rules.isIntact),
    ),
    next: reader.next,
    incarnation: reader.incarnation,
    segments: reader.segments,
    snapshotFile:
      snapshotName === undefined || content === undefined
        ? undefined
        : { name: snapshotName, bytes: content.bytes },
    torn: reader.torn,
    stale: names.filter((name) => isLogFile(name) && !used.has(name) && name !== snapshotName),
  }
}

/**
 * Returns the segment numbers after the last gap. The segments before a gap were being removed when
 * the node crashed.
 */
function contiguousEnd(numbers: readonly number[]): readonly number[] {
  let start = numbers.length - 1
  while (start > 0 && numbers[start - 1] === (numbers[start] ?? 0) - 1) start--
  return numbers.slice(Math.max(0, start))
}

function isLogFile(name: string): boolean {
  return segmentNumber(name) !== undefined || isSnapshotName(name) || name.endsWith('.new')
}

function readSnapshot(
  files: Files,
  name: string,
  present: readonly string[],
  marker: SnapshotMarker | undefined,
): ReturnType<typeof readSnapshotFile> {
  if (!present.includes(name))
    throw new CorruptLogError(
      name,
      undefined,
      'the log names this snapshot, but the file is missing',
    )
  return readSnapshotFile(files, name, marker?.file === name ? marker : undefined)
}

interface SegmentEnd {
  /** The offset after the last frame with content. */
  readonly offset: number
  /** Describes the data at that offset. */
  readonly found: string
  /** Whether the segment says that a next one exists. */
  readonly isContinued: boolean
}

/** Reads the segments in order and verifies their content. */
class LogReader {
  readonly segments: FoundSegment[] = []
  /** The first position that is still needed. */
  first = 0
  next = 0
  incarnation = 0
  marker: SnapshotMarker | undefined
  torn: TornTail | undefined
  readonly #rules: WalRules
  /** Decodes the entries of the current segment. */
  #codec: Codec = plain
  /** The last segment, and what follows its last frame with content. */
  #previous: (SegmentEnd & { readonly file: string }) | undefined

  constructor(rules: WalRules) {
    this.#rules = rules
  }

  segment(file: string, number: number, bytes: Uint8Array, isLast: boolean): void {
    const decoded = decodeSegmentHeader(file, bytes)
    if (typeof decoded === 'string') throw new CorruptLogError(file, 0, decoded)
    const { header, framesFrom } = decoded
    if (header.number !== number)
      throw new CorruptLogError(file, 0, `the header belongs to segment ${header.number}`)
    this.#checkPrevious(header.previousBytes)
    if (this.segments.length === 0) this.next = header.first
    else if (header.first !== this.next) {
      const found = `the segment begins at position ${header.first} instead of ${this.next}`
      throw new CorruptLogError(file, 0, found)
    }
    this.incarnation = header.incarnation
    const end = this.#frames(file, bytes, framesFrom, header.mark)
    if (isLast) this.#checkTail(file, bytes, header, end)
    this.#previous = { file, ...end }
    const { first, mark } = header
    this.segments.push({
      number,
      first,
      next: this.next,
      mark,
      framesFrom,
      bytes: end.offset,
      fileBytes: bytes.length,
    })
  }

  /** Checks that the previous segment was read up to the length that the current header gives. */
  #checkPrevious(previousBytes: number): void {
    const before = this.segments.at(-1)
    if (before === undefined || this.#previous === undefined || before.bytes === previousBytes)
      return
    throw new CorruptLogError(this.#previous.file, before.bytes, this.#previous.found)
  }

  /** Checks that no segment is missing. This is possible only after everything was read. */
  finish(snapshots: readonly string[]): void {
    this.first = Math.max(this.first, this.marker?.keepFrom ?? 0)
    const [oldest] = this.segments
    const [snapshot] = snapshots
    if (oldest === undefined && snapshot !== undefined)
      throw new CorruptLogError(snapshot, undefined, 'the log of this snapshot is missing')
    if (oldest !== undefined && oldest.first > this.first) {
      const found = `a segment is missing: the log begins at position ${oldest.first}, but position ${this.first} is still needed`
      throw new CorruptLogError(segmentName(oldest.number), undefined, found)
    }
  }

  /** Reads the frames of a segment, and returns where they end. */
  #frames(file: string, bytes: Uint8Array, from: number, mark: number): SegmentEnd {
    this.#codec = plain
    let offset = from
    while (offset < bytes.length) {
      const frame = readFrame(bytes, offset, mark, this.#rules.isIntact)
      if (typeof frame === 'string') return { offset, found: frame, isContinued: false }
      if (frame.kind === 'continued')
        return { offset, found: 'the segment ends', isContinued: true }
      this.#consume(file, offset, frame)
      offset = frame.end
    }
    return { offset, found: 'the file ends', isContinued: false }
  }

  /**
   * Decides whether the bytes after the last frame of the log are unused space, a torn tail or
   * damage.
   */
  #checkTail(
    file: string,
    bytes: Uint8Array,
    { mark, isReused, number, fileBytesMin }: SegmentHeader,
    { offset, found, isContinued }: SegmentEnd,
  ): void {
    if (isContinued)
      throw new CorruptLogError(segmentName(number + 1), undefined, 'the file is missing')
    if (bytes.length < fileBytesMin) {
      const text = `the file ends here, but it had at least ${fileBytesMin} bytes`
      throw new CorruptLogError(file, bytes.length, text)
    }
    const nextFrameOffset = findFrame(bytes, offset + 1, mark, this.#rules.isIntact)
    if (nextFrameOffset !== -1)
      throw new CorruptLogError(
        file,
        offset,
        `${found}, but a whole frame follows at byte ${nextFrameOffset}`,
      )
    const rest = bytes.subarray(offset)
    const isUnused = isReused ? !beginsWith(rest, mark) : isZero(rest)
    if (!isUnused) this.torn = { file, offset, found }
  }

  #consume(file: string, offset: number, frame: Frame): void {
    if (frame.position !== this.next) {
      const found = `a frame for position ${frame.position} instead of ${this.next}`
      throw new CorruptLogError(file, offset, found)
    }
    const codec = frame.kind === 'entries' ? this.#codec : plain
    const content = decodeFrame(file, offset, frame, codec)
    if (frame.kind === 'entries') {
      if (!Array.isArray(content) || content.length === 0)
        throw new CorruptLogError(file, offset, 'a frame without entries')
      this.next += content.length
      return
    }
    if (frame.kind === 'shapes') {
      if (!v.is(ShapesSchema, content))
        throw new CorruptLogError(file, offset, 'shapes that are not valid')
      this.#codec = codecOf(content)
      return
    }
    const marker = v.safeParse(SnapshotMarkerSchema, content)
    if (!marker.success || marker.output.keepFrom > this.next)
      throw new CorruptLogError(file, offset, 'a snapshot marker that is not valid')
    this.marker = marker.output
    this.first = Math.max(this.first, marker.output.keepFrom)
  }
}

function decodeFrame(file: string, offset: number, frame: Frame, codec: Codec): unknown {
  try {
    return codec.decode(frame.payload)
  } catch {
    throw new CorruptLogError(file, offset, 'a frame that cannot be decoded')
  }
}

/** Returns whether the bytes begin with this mark, or with a part of it if they are shorter. */
function beginsWith(bytes: Uint8Array, mark: number): boolean {
  const begin = Buffer.alloc(4)
  begin.writeUInt32LE(mark)
  const length = Math.min(bytes.length, begin.length)
  return length > 0 && begin.compare(bytes, 0, length, 0, length) === 0
}

function isZero(bytes: Uint8Array): boolean {
  return bytes.every((byte) => byte === 0)
}
