import { randomInt } from 'node:crypto'
import { assert } from '@lockstep/process'
import type { Codec } from '../codec.ts'
import type { Files, SyncedFile } from './files.ts'
import { continuedFrame, shapesFrame } from './frame.ts'
import type { RecoveredLog } from './recover.ts'
import { blankSegment, encodeSegmentHeader, segmentHeaderBytes, segmentName } from './segment.ts'

/** A segment of an open log. */
export interface Segment {
  readonly number: number
  readonly first: number
  readonly mark: number
  /** The length up to the end of the last frame with content. */
  bytes: number
  /** The length of the segment before the first frame with entries or a marker. */
  readonly emptyBytes: number
  /**
   * True if the file has its full, preallocated length. Only segments of this incarnation have it.
   */
  readonly isPreallocated: boolean
}

/** The active segment, with its open file. */
export interface OpenSegment {
  readonly segment: Segment
  readonly file: SyncedFile
}
export interface SegmentsOptions {
  readonly segmentBytes: number
  readonly incarnation: number
  /** Every segment names the shapes of this codec. */
  readonly codec: Codec
}

const nextSegmentName = 'next.new'
/** The maximum number of old segment files kept for recycling. */
const sparesMax = 16

/** The segment files of an open log. Frames go into the last one. */
export class Segments {
  readonly #files: Files
  readonly #options: SegmentsOptions
  readonly #segments: Segment[]
  #open: OpenSegment | undefined
  /** The creation of the next segment. */
  #prepared: Promise<void> = Promise.resolve()
  #nextIsReused = false
  /**
   * Unused segments, renamed so that recovery ignores them.
   *
   * The new names are durable only after a sync of the directory. Before that, a crash can bring
   * the old names back. `#roll` therefore syncs the directory before an unused segment is
   * overwritten.
   */
  readonly #spares: string[] = []

  constructor(files: Files, options: SegmentsOptions, found: RecoveredLog['segments']) {
    this.#files = files
    this.#options = options
    this.#segments = found.map(({ number, first, mark, bytes }) => ({
      number,
      first,
      mark,
      bytes,
      emptyBytes: segmentHeaderBytes,
      isPreallocated: false,
    }))
  }

  /** The size of all segments, without preallocated space. */
  get bytes(): number {
    return this.#segments.reduce((sum, { bytes }) => sum + bytes, 0)
  }

  /** The preallocated and spare files, which a closed log does not need. */
  get unused(): readonly string[] {
    return [nextSegmentName, ...this.#spares]
  }

  /** Begins a segment for this incarnation, after the segments that recovery found. */
  async begin(first: number, found: RecoveredLog['segments'][number] | undefined): Promise<void> {
    await this.#prepareNext()
    await this.#roll(first)
    if (found === undefined) return
    // Recovery would refuse the log if its last segment became shorter. So this comes after `#roll`.
    const { number, mark, bytes, fileBytes } = found
    const length = bytes + continuedFrame(number + 1, mark, first).length
    if (length < fileBytes) await this.#files.truncate(segmentName(number), length)
  }

  /**
   * Returns the segment for a frame of this length. `first` is the position of the next entry, in case a new
   * segment begins.
   */
  async forFrame(bytes: number, first: number): Promise<OpenSegment> {
    const last = this.#open?.segment
    if (
      last !== undefined &&
      last.bytes + bytes > this.#options.segmentBytes &&
      last.bytes > last.emptyBytes
    )
      await this.#roll(first)
    assert(this.#open !== undefined, 'frames are written only while the log is open')
    return this.#open
  }

  /**
   * Removes the segments that hold only positions before `keepFrom`. The last segment always stays.
   */
  async removeBefore(keepFrom: number): Promise<void> {
    while (this.#segments.length > 1) {
      const [oldest, second] = this.#segments
      if (oldest === undefined || second === undefined || second.first > keepFrom) return
      const name = segmentName(oldest.number)
      if (oldest.isPreallocated && this.#spares.length < sparesMax) {
        await this.#files.rename(name, `${name}.new`)
        this.#spares.push(`${name}.new`)
      } else await this.#files.remove(name)
      this.#segments.shift()
    }
  }

  /** Frees the space of the files that are kept for recycling. */
  async removeSpares(): Promise<void> {
    for (const name of this.#spares.splice(0)) await this.#files.remove(name)
  }

  async close(): Promise<void> {
    await Promise.allSettled([this.#prepared])
    const open = this.#open
    this.#open = undefined
    await open?.file.close()
  }

  /**
   * Begins the next segment. Before a frame goes into it, the following are made durable, in this order: its
   * header, its name, and the last frame of the previous segment.
   */
  async #roll(first: number): Promise<void> {
    await this.#prepared
    await this.#open?.file.close()
    this.#open = undefined
    const { segmentBytes, incarnation, codec } = this.#options
    const before = this.#segments.at(-1)
    assert(first >= (before?.first ?? 0), 'positions never go back from one segment to the next')
    const number = (before?.number ?? 0) + 1
    const mark = randomInt(1, 0xffff_ffff)
    const header = encodeSegmentHeader({
      number,
      mark,
      incarnation,
      first,
      previousBytes: before?.bytes ?? 0,
      isReused: this.#nextIsReused,
      fileBytesMin: segmentBytes,
    })
    const { shapes } = codec
    const begin = shapes.length === 0 ? [header] : [header, shapesFrame(shapes, mark, first)]
    const emptyBytes = begin.reduce((sum, { length }) => sum + length, 0)
    const segment = { number, first, mark, bytes: emptyBytes, emptyBytes, isPreallocated: true }
    const file = await this.#files.open(nextSegmentName)
    this.#open = { segment, file }
    await file.write(begin, 0)
    await this.#files.rename(nextSegmentName, segmentName(number))
    await this.#files.syncDirectory()
    if (before !== undefined) await this.#continue(before, first)
    this.#segments.push(segment)
    this.#prepared = this.#prepareNext()
    // The next `#roll` awaits the same promise and gets the error.
    this.#prepared.catch(() => undefined)
  }

  /** Appends the frame which records that the next segment exists. */
  async #continue({ number, mark, bytes }: Segment, position: number): Promise<void> {
    const file = await this.#files.open(segmentName(number))
    try {
      await file.write([continuedFrame(number + 1, mark, position)], bytes)
    } finally {
      await file.close()
    }
  }

  async #prepareNext(): Promise<void> {
    const spare = this.#spares.pop()
    this.#nextIsReused = spare !== undefined
    if (spare !== undefined) return await this.#files.rename(spare, nextSegmentName)
    await this.#files.write(nextSegmentName, blankSegment(this.#options.segmentBytes))
  }
}
