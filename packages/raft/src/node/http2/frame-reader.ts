import {
  demand,
  type Frame,
  frameFlags,
  frameHeadBytes,
  frameTypes,
  payloadBytesMax,
  preface,
  readUint31,
} from './frames.ts'

const nothing: Buffer = Buffer.alloc(0)
const priorityBytes = 5

/** Splits a client's bytes into frames, wherever the chunks end. It holds at most one incomplete frame. */
export class FrameReader {
  #rest = nothing
  #hasPreface = false

  /** Whether the bytes so far end within a HEADERS frame. */
  get isWithinHeaders(): boolean {
    return this.#rest.length > 3 && this.#rest[3] === frameTypes.headers
  }

  /** Calls `onFrame` with each frame that a chunk completes. @throws {ConnectionError} */
  read(chunk: Buffer, onFrame: (frame: Frame) => void): void {
    const bytes = this.#rest.length === 0 ? chunk : Buffer.concat([this.#rest, chunk])
    let at = this.#hasPreface ? 0 : this.#skipPreface(bytes)
    while (this.#hasPreface && at + frameHeadBytes <= bytes.length) {
      const lengthAndType = bytes.readUInt32BE(at)
      const length = lengthAndType >>> 8
      demand(length <= payloadBytesMax, 'frameSize', 'a frame is too long')
      const from = at + frameHeadBytes
      const to = from + length
      if (to > bytes.length) break
      const type = lengthAndType & 0xff
      const flags = bytes[at + 4] as number
      onFrame({ type, flags, streamId: readUint31(bytes, at + 5), bytes, from, to })
      at = to
    }
    this.#rest = at === bytes.length ? nothing : bytes.subarray(at)
  }

  #skipPreface(bytes: Buffer): number {
    const length = Math.min(bytes.length, preface.length)
    demand(preface.compare(bytes, 0, length, 0, length) === 0, 'protocol', 'the preface is wrong')
    this.#hasPreface = length === preface.length
    return this.#hasPreface ? length : 0
  }
}

/** A DATA or HEADERS frame without its padding and its priority (§6.1, §6.2). @throws {ConnectionError} */
export function contentOf(frame: Frame): Frame {
  const { type, flags, streamId, bytes } = frame
  demand(streamId % 2 === 1, 'protocol', "a client's streams have odd IDs")
  const isPadded = (flags & frameFlags.padded) !== 0
  const hasPriority = type === frameTypes.headers && (flags & frameFlags.priority) !== 0
  if (!isPadded && !hasPriority) return frame
  const from = frame.from + (isPadded ? 1 : 0) + (hasPriority ? priorityBytes : 0)
  demand(from <= frame.to, 'frameSize', 'a frame is too short for its flags')
  const to = frame.to - (isPadded ? (bytes[frame.from] as number) : 0)
  demand(from <= to, 'protocol', 'the padding is longer than its frame')
  if (hasPriority) validateDependency(frame, from - priorityBytes)
  return { type, flags, streamId, bytes, from, to }
}

/** Priorities are ignored (§5.3.2), but must be well-formed. @throws {ConnectionError} */
export function validatePriority(frame: Frame): void {
  demand(frame.streamId > 0, 'protocol', 'PRIORITY needs a stream')
  demand(frame.to - frame.from === priorityBytes, 'frameSize', 'PRIORITY has five bytes')
  validateDependency(frame, frame.from)
}

function validateDependency({ bytes, streamId }: Frame, at: number): void {
  demand(readUint31(bytes, at) !== streamId, 'protocol', 'a stream depends on itself')
}
