/** Splits a request body into messages, regardless of chunk boundaries. */
import { invalid, StatusError } from './status.ts'

/** Splits one body into messages. */
export interface Splitter {
  /** How many bytes of an incomplete message it holds. */
  readonly bufferedBytes: number
  /**
   * Returns the messages that a chunk completes.
   *
   * @throws {StatusError} as soon as a message is known to be malformed or too large.
   */
  push(chunk: Buffer): Buffer[]
}

const prefixBytes = 5
const nothing: Buffer = Buffer.alloc(0)

/** The longest message that the implementations of gRPC send. */
const lengthMax = 2 ** 31 - 1

/**
 * A message of gRPC: a flag for compression, its length in four bytes, and its bytes. With a greater
 * `length`, the rest must follow.
 *
 * @throws {StatusError} if the message is too long for gRPC.
 */
export function framed(message: Uint8Array, length: number = message.length): Buffer {
  if (length > lengthMax) {
    const text = `grpc: trying to send message larger than max (${length} vs. ${lengthMax})`
    throw new StatusError('resourceExhausted', text)
  }
  const frame = Buffer.allocUnsafe(prefixBytes + message.length)
  frame[0] = 0
  frame.writeUInt32BE(length, 1)
  frame.set(message, prefixBytes)
  return frame
}

function tooLarge(bytes: number, bytesMax: number): StatusError {
  const text = `grpc: received message larger than max (${bytes} vs. ${bytesMax})`
  return new StatusError('resourceExhausted', text)
}

/** Chunks as one buffer. It doubles when it is full, so tiny chunks cost no more than large ones. */
export class ChunkBuffer {
  #buffer: Buffer = nothing
  #length = 0

  get bytes(): Buffer {
    return this.#buffer.subarray(0, this.#length)
  }

  get length(): number {
    return this.#length
  }

  add(chunk: Buffer): void {
    const length = this.#length + chunk.length
    if (this.#length === 0) this.#buffer = chunk
    else {
      if (length > this.#buffer.length) this.#buffer = Buffer.concat([this.bytes], 2 * length)
      chunk.copy(this.#buffer, this.#length)
    }
    this.#length = length
  }

  take(bytes: number): Buffer {
    const taken = this.#buffer.subarray(0, bytes)
    this.#length -= bytes
    this.#buffer = this.#length === 0 ? nothing : this.#buffer.subarray(bytes)
    return taken
  }
}

/** Splits a body of gRPC. */
export class FrameSplitter implements Splitter {
  /** The beginning of a message. Most chunks end with a message, and need none. */
  #pending: ChunkBuffer | undefined
  readonly #bytesMax: number

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax
  }

  get bufferedBytes(): number {
    return this.#pending?.length ?? 0
  }

  push(chunk: Buffer): Buffer[] {
    this.#pending?.add(chunk)
    const bytes = this.#pending?.bytes ?? chunk
    const messages: Buffer[] = []
    let at = 0
    for (let end = this.#endOf(bytes, at); end <= bytes.length; end = this.#endOf(bytes, at)) {
      messages.push(bytes.subarray(at + prefixBytes, end))
      at = end
    }
    if (at > 0) this.#pending = undefined
    if (this.#pending === undefined && at < bytes.length) {
      this.#pending = new ChunkBuffer()
      this.#pending.add(bytes.subarray(at))
    }
    return messages
  }

  /** Where the message at an offset ends. That is beyond the bytes if it is incomplete. */
  #endOf(bytes: Buffer, at: number): number {
    if (at + prefixBytes > bytes.length) return at + prefixBytes
    if (bytes[at] !== 0)
      throw new StatusError('unimplemented', 'lockstep: compressed messages are not supported')
    const length = bytes.readUInt32BE(at + 1)
    if (length > this.#bytesMax) throw tooLarge(length, this.#bytesMax)
    return at + prefixBytes + length
  }
}

const [quote, backslash, open, close] = Buffer.from('"\\{}')
const blanks = new Set(Buffer.from(' \t\r\n'))

/** Splits a body of JSON objects, which may follow each other with or without white space. */
export class JsonSplitter implements Splitter {
  readonly #pending = new ChunkBuffer()
  readonly #bytesMax: number
  #depth = 0
  #within: 'structure' | 'text' | 'escape' = 'structure'

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax
  }

  get bufferedBytes(): number {
    return this.#pending.length
  }

  push(chunk: Buffer): Buffer[] {
    const documents: Buffer[] = []
    let from = 0
    for (let at = 0; at < chunk.length; at++) {
      const byte = chunk[at] as number
      if (this.#depth === 0 && blanks.has(byte)) from = at + 1
      else if (this.#ends(byte)) {
        this.#add(chunk.subarray(from, at + 1))
        documents.push(this.#pending.take(this.#pending.length))
        from = at + 1
      }
    }
    this.#add(chunk.subarray(from))
    return documents
  }

  #add(part: Buffer): void {
    const bytes = this.#pending.length + part.length
    if (bytes > this.#bytesMax) throw tooLarge(bytes, this.#bytesMax)
    this.#pending.add(part)
  }

  /** Reads a byte, and returns whether it ends a document. */
  #ends(byte: number): boolean {
    if (this.#depth === 0 && byte !== open) throw invalid('the body must consist of JSON objects')
    if (this.#within === 'escape') this.#within = 'text'
    else if (this.#within === 'text') {
      if (byte === backslash) this.#within = 'escape'
      else if (byte === quote) this.#within = 'structure'
    } else if (byte === quote) this.#within = 'text'
    else if (byte === open) this.#depth++
    else if (byte === close) this.#depth--
    return this.#depth === 0
  }
}
