import type { Shapes } from '@lockstep/process'
import { type Codec, plain } from '../codec.ts'
import { notPlain } from '../host-error.ts'
import { checksum } from './checksum.ts'

/**
 * The size of a frame's header.
 *
 * A frame is what one sync makes durable: the entries that were appended since the last sync, or the marker
 * of one snapshot. The first frame of a segment may name the shapes that encode its entries.
 *
 * | bytes | content |
 * |---|---|
 * | 0–3 | the segment's mark: a frame begins here |
 * | 4–7 | CRC-32C of all following bytes, payload included |
 * | 8–11 | length of the payload, at least 1 |
 * | 12–15 | kind |
 * | 16–23 | position of the first entry as a double; in other frames, position of the next entry |
 *
 * All numbers are little-endian. The mark is a random, non-zero magic number per segment. So zeroed space
 * cannot look like a frame. Nor can an entry that contains a copy of a log.
 */
const frameHeaderBytes = 24

/**
 * The kind of a frame. The payload is msgpack: an array of entries, a `SnapshotMarker`, `Shapes`,
 * or the number of the next segment.
 */
export type FrameKind = 'entries' | 'snapshot' | 'shapes' | 'continued'

/** A frame that was read. `end` is the offset after its last byte. */
export interface Frame {
  readonly kind: FrameKind
  readonly position: number
  readonly payload: Uint8Array
  readonly end: number
}

const kindNumbers: Readonly<Record<FrameKind, number>> = {
  entries: 1,
  snapshot: 2,
  shapes: 3,
  continued: 4,
}

/** Encodes a payload, with headroom for the frame header. */
export function encodePayload(value: unknown, codec: Codec): Uint8Array {
  try {
    return codec.encodeWithHeadroom(frameHeaderBytes, value)
  } catch (error) {
    throw notPlain(error)
  }
}

/** Makes the first frame of a segment, which names the shapes that encode its entries. */
export function shapesFrame(shapes: Shapes, mark: number, position: number): Uint8Array {
  const frame = encodePayload(shapes, plain)
  sealFrame(frame, mark, 'shapes', position)
  return frame
}

/**
 * Makes the last frame of a segment. It says that the next segment exists, so recovery notices if
 * that file is lost.
 */
export function continuedFrame(next: number, mark: number, position: number): Uint8Array {
  const frame = encodePayload(next, plain)
  sealFrame(frame, mark, 'continued', position)
  return frame
}

/** Copies a payload, with headroom for the frame header. */
export function frameOf(payload: Uint8Array): Uint8Array {
  const frame = Buffer.allocUnsafe(frameHeaderBytes + payload.length)
  frame.set(payload, frameHeaderBytes)
  return frame
}

/** Writes a frame's header into the headroom before its payload. */
export function sealFrame(
  frame: Uint8Array,
  mark: number,
  kind: FrameKind,
  position: number,
): void {
  const view = new DataView(frame.buffer, frame.byteOffset, frameHeaderBytes)
  view.setUint32(0, mark, true)
  view.setUint32(8, frame.length - frameHeaderBytes, true)
  view.setUint32(12, kindNumbers[kind], true)
  view.setFloat64(16, position, true)
  view.setUint32(4, checksum(frame.subarray(8)), true)
}

/** Returns whether the written checksum matches the bytes that were read. */
export type IsIntact = (written: number, header: Uint8Array, payload: Uint8Array) => boolean

/** Reads the frame at an offset, or returns a description of what makes it invalid. */
export function readFrame(
  bytes: Uint8Array,
  offset: number,
  mark: number,
  isIntact: IsIntact,
): Frame | string {
  if (bytes.length - offset < frameHeaderBytes) return 'the file ends inside a header'
  const view = new DataView(bytes.buffer, bytes.byteOffset + offset, frameHeaderBytes)
  if (view.getUint32(0, true) !== mark) return 'no frame begins here'
  const length = view.getUint32(8, true)
  const start = offset + frameHeaderBytes
  if (length === 0) return 'a frame without content'
  if (bytes.length - start < length) return 'the file ends inside a frame'
  const header = bytes.subarray(offset + 8, start)
  const payload = bytes.subarray(start, start + length)
  if (!isIntact(view.getUint32(4, true), header, payload)) return 'the checksum does not match'
  const kind = view.getUint32(12, true)
  const position = view.getFloat64(16, true)
  const end = start + length
  if (kind === kindNumbers.entries) return { kind: 'entries', position, payload, end }
  if (kind === kindNumbers.snapshot) return { kind: 'snapshot', position, payload, end }
  if (kind === kindNumbers.shapes) return { kind: 'shapes', position, payload, end }
  if (kind === kindNumbers.continued) return { kind: 'continued', position, payload, end }
  return `a frame of unknown kind ${kind}`
}

/** Returns the offset of the first valid frame at or after `from`, or -1. */
export function findFrame(
  bytes: Uint8Array,
  from: number,
  mark: number,
  isIntact: IsIntact,
): number {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  const needle = Buffer.alloc(4)
  needle.writeUInt32LE(mark)
  for (let at = buffer.indexOf(needle, from); at !== -1; at = buffer.indexOf(needle, at + 1)) {
    if (typeof readFrame(bytes, at, mark, isIntact) !== 'string') return at
  }
  return -1
}
