import { HostError } from '../host-error.ts'
import { checksum } from './checksum.ts'

/**
 * The header of a segment. The log is a sequence of segment files.
 *
 * A segment begins with its header, and frames follow. The header is durable before the file gets its name.
 * Every opening of the log begins a new segment.
 *
 * The file is preallocated, because a sync is faster when the file does not grow. So unused space follows the
 * last frame. It holds zeros, or the old bytes of a segment that was no longer needed.
 *
 * | bytes | content |
 * |---|---|
 * | 0–7 | `LOCKSTEP` |
 * | 8–11 | version of the format |
 * | 12–15 | number of the segment, from 1 |
 * | 16–19 | mark (magic number) of its frames |
 * | 20–23 | incarnation that wrote it |
 * | 24–31 | position of its first entry, as a double |
 * | 32–39 | length of the segment before it up to its last frame, as a double; 0 in the first one |
 * | 40–43 | 1 if the file is a reused segment, 0 if it was filled with zeros |
 * | 44–51 | length of the file when the segment began, as a double |
 * | 52–55 | CRC-32C of the bytes before |
 *
 * Version 6 has the same segments, but no snapshots in slices. Versions 4 and 5 are the same but for their
 * number. They had no length of the file. Their checksum was at byte 44, and their frames began at byte 48.
 */
export interface SegmentHeader {
  readonly number: number
  readonly mark: number
  readonly incarnation: number
  /**
   * The position of the segment's first entry. An empty segment has the position that its first
   * entry will get.
   */
  readonly first: number
  /** The offset after the last frame of the previous segment, or 0 if there is none. */
  readonly previousBytes: number
  /** True if old frames of another segment may follow the frames of this one. */
  readonly isReused: boolean
  /**
   * The length of the file when the segment began. The file can grow later, and it never becomes shorter
   * while the segment is the last one. 0 before version 6, which did not record the length.
   */
  readonly fileBytesMin: number
}

/** A segment that was recovered intact. */
export interface FoundSegment {
  readonly number: number
  readonly first: number
  /** The position after its last entry. */
  readonly next: number
  readonly mark: number
  /** The offset of its first frame. */
  readonly framesFrom: number
  /** The length up to the end of the last frame with content. */
  readonly bytes: number
  /** The length of the file. */
  readonly fileBytes: number
}

const magic = Buffer.from('LOCKSTEP')
const version = 7

/** The offset of the header's checksum, for each version that can be read. */
const checksumOffsets: ReadonlyMap<number, number> = new Map([
  [4, 44],
  [5, 44],
  [6, 52],
  [version, 52],
])
const checksumBytes = 4
const coveredBytes = 52
/** The offsets at which a version of the format has or had the checksum. */
const everyChecksumOffset = [32, 44, coveredBytes]

export const segmentHeaderBytes: number = coveredBytes + checksumBytes

const zeros = new Uint8Array(1 << 16)

/**
 * Returns the zeros of an empty segment, in the parts in which they must be written.
 *
 * Linux keeps the bytes of one large write in one folio, which can be megabytes long. Every later
 * small write then checks all blocks of that folio. Small parts avoid this.
 */
export function blankSegment(bytes: number): readonly Uint8Array[] {
  const parts: Uint8Array[] = []
  for (let left = bytes; left > 0; left -= zeros.length)
    parts.push(left < zeros.length ? zeros.subarray(0, left) : zeros)
  return parts
}

/** Returns the name of a segment. Names sort like numbers. */
export function segmentName(number: number): string {
  return `${number.toString().padStart(10, '0')}.log`
}

/** Returns the number in a segment's name, or `undefined` for any other name. */
export function segmentNumber(name: string): number | undefined {
  return /^\d{10}\.log$/.test(name) ? Number.parseInt(name, 10) : undefined
}

export function encodeSegmentHeader(header: SegmentHeader): Uint8Array {
  const bytes = Buffer.alloc(segmentHeaderBytes)
  magic.copy(bytes)
  bytes.writeUInt32LE(version, 8)
  bytes.writeUInt32LE(header.number, 12)
  bytes.writeUInt32LE(header.mark, 16)
  bytes.writeUInt32LE(header.incarnation, 20)
  bytes.writeDoubleLE(header.first, 24)
  bytes.writeDoubleLE(header.previousBytes, 32)
  bytes.writeUInt32LE(header.isReused ? 1 : 0, 40)
  bytes.writeDoubleLE(header.fileBytesMin, 44)
  bytes.writeUInt32LE(checksum(bytes.subarray(0, coveredBytes)), coveredBytes)
  return bytes
}

/** A valid header, and the offset of the first frame after it. */
export interface DecodedHeader {
  readonly header: SegmentHeader
  readonly framesFrom: number
}

/**
 * Reads the header of a segment. If it is not valid, returns the reason.
 *
 * @throws `HostError` with code `wal-format` if another version of Lockstep wrote the segment.
 */
export function decodeSegmentHeader(file: string, segment: Uint8Array): DecodedHeader | string {
  const bytes = Buffer.from(segment.buffer, segment.byteOffset, segment.byteLength)
  const truncatedReason = 'the file ends inside its header'
  if (bytes.length < magic.length + 4) return truncatedReason
  if (!bytes.subarray(0, magic.length).equals(magic)) return 'this is not a segment of a log'
  const found = bytes.readUInt32LE(magic.length)
  const end = checksumOffsets.get(found)
  if (end === undefined && everyChecksumOffset.some((covered) => hasValidChecksum(bytes, covered)))
    throw formatError(file, found)
  if (end === undefined) return `a header of unknown version ${found}`
  if (bytes.length < end + checksumBytes) return truncatedReason
  if (!hasValidChecksum(bytes, end)) return 'the checksum of the header does not match'
  return {
    header: {
      number: bytes.readUInt32LE(12),
      mark: bytes.readUInt32LE(16),
      incarnation: bytes.readUInt32LE(20),
      first: bytes.readDoubleLE(24),
      previousBytes: bytes.readDoubleLE(32),
      isReused: bytes.readUInt32LE(40) === 1,
      fileBytesMin: found >= 6 ? bytes.readDoubleLE(44) : 0,
    },
    framesFrom: end + checksumBytes,
  }
}

function hasValidChecksum(header: Buffer, covered: number): boolean {
  if (header.length < covered + checksumBytes) return false
  return header.readUInt32LE(covered) === checksum(header.subarray(0, covered))
}

function formatError(file: string, found: number): HostError {
  return new HostError(
    'wal-format',
    `${file} has format ${found}, and this version of Lockstep reads the formats ${Math.min(...checksumOffsets.keys())} to ${version}. Start the node with the version that wrote the file.`,
  )
}
