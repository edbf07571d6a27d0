/**
 * The content of a snapshot file: a value of any size, in slices that are encoded and decoded one at a
 * time. So neither side holds the whole encoding, and the writer can do other work between two slices.
 *
 * The file begins with the byte 0xc1, which msgpack never uses. Each slice is its length in four bytes,
 * little-endian, and one `Slice` in msgpack. Before format 7, the file was one document of msgpack.
 */
import { assert } from '@lockstep/process'
import { textBytes } from '@lockstep/process/validation'
import { plain } from '../codec.ts'
import { withLatin1 } from './latin1.ts'

type Slice =
  /** A whole value. */
  | readonly ['value', unknown]
  /** More elements of the open array. */
  | readonly ['elements', readonly unknown[]]
  /** The name of the next value of the open object. */
  | readonly ['key', string]
  /** Opens or closes a value that is too large for one slice. */
  | readonly ['array' | 'object' | 'end']

/** The first byte of a file of slices. */
export const slicesMagic = 0xc1
const lengthBytes = 4

/**
 * Encodes a value in slices of about `bytesMax` bytes. A slice is larger only if a single string is. An
 * iterator within the value stands for the array of its elements.
 */
export function* encodeInSlices(value: unknown, bytesMax: number): Generator<Uint8Array> {
  yield Uint8Array.of(slicesMagic)
  for (const slice of slicesOf(value, bytesMax)) {
    const bytes = plain.encodeWithHeadroom(lengthBytes, withLatin1(slice))
    new DataView(bytes.buffer, bytes.byteOffset).setUint32(0, bytes.length - lengthBytes, true)
    yield bytes
  }
}

function* slicesOf(value: unknown, bytesMax: number): Generator<Slice> {
  const isLarge = estimateBytes(value, bytesMax) > bytesMax
  if (isLarge && (Array.isArray(value) || isIterator(value))) yield* slicesOfArray(value, bytesMax)
  else if (isLarge && isPlain(value)) {
    yield ['object']
    for (const [key, field] of Object.entries(value)) {
      yield ['key', key]
      yield* slicesOf(field, bytesMax)
    }
    yield ['end']
  } else yield ['value', value]
}

/** Batches small elements, and splits large ones. */
function* slicesOfArray(elements: Iterable<unknown>, bytesMax: number): Generator<Slice> {
  yield ['array']
  let batch: unknown[] = []
  let bytes = 0
  for (const element of elements) {
    const elementBytes = estimateBytes(element, bytesMax)
    if (bytes + elementBytes > bytesMax && batch.length > 0) {
      yield ['elements', batch]
      batch = []
      bytes = 0
    }
    if (elementBytes > bytesMax) yield* slicesOf(element, bytesMax)
    else {
      batch.push(element)
      bytes += elementBytes
    }
  }
  if (batch.length > 0) yield ['elements', batch]
  yield ['end']
}

/** Estimates the encoded size of a value in bytes. Stops counting above `max`. */
function estimateBytes(value: unknown, max: number): number {
  if (typeof value === 'string') return 5 + textBytes(value)
  if (value instanceof Uint8Array) return 5 + value.length
  let bytes = 5
  if (Array.isArray(value)) {
    for (const element of value) {
      bytes += estimateBytes(element, max - bytes)
      if (bytes > max) break
    }
  } else if (isPlain(value)) {
    for (const key in value) {
      bytes += textBytes(key) + estimateBytes(value[key], max - bytes)
      if (bytes > max) break
    }
  } else if (isIterator(value)) return Number.POSITIVE_INFINITY
  return bytes
}

function isPlain(value: unknown): value is Readonly<Record<string, unknown>> {
  return (
    typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype
  )
}

function isIterator(value: unknown): value is Iterable<unknown> {
  return typeof value === 'object' && value !== null && Symbol.iterator in value && 'next' in value
}

/** An array or an object whose end has not been read yet. */
interface OpenContainer {
  readonly values: unknown[]
  /** The names of the values; `undefined` in an array. */
  readonly keys: string[] | undefined
}

/** Decodes what `encodeInSlices` yielded, from chunks of any size. */
export class SliceDecoder {
  readonly #root: OpenContainer = { values: [], keys: undefined }
  readonly #open: OpenContainer[] = []
  /** The chunks of an incomplete slice. */
  #pending: Uint8Array[] = []
  #pendingBytes = 0
  /** How many bytes must be pending before a slice can be complete. */
  #neededBytes = lengthBytes
  #hasMagic = false

  /** @throws `Error` if the chunks ended before the value did. */
  get value(): unknown {
    const { values } = this.#root
    const isWhole = values.length === 1 && this.#open.length === 0 && this.#pendingBytes === 0
    if (!isWhole) throw new Error('the value is incomplete')
    return values[0]
  }

  /** Consumes the next non-empty chunk. */
  push(chunk: Uint8Array): void {
    assert(this.#hasMagic || chunk[0] === slicesMagic, 'the first chunk begins a file of slices')
    const content = this.#hasMagic ? chunk : chunk.subarray(1)
    this.#hasMagic = true
    this.#pending.push(content)
    this.#pendingBytes += content.length
    if (this.#pendingBytes < this.#neededBytes) return
    let bytes = Buffer.concat(this.#pending)
    for (;;) {
      this.#neededBytes = lengthBytes + (bytes.length < lengthBytes ? 0 : bytes.readUInt32LE(0))
      if (bytes.length < this.#neededBytes) break
      this.#consume(plain.decode(bytes.subarray(lengthBytes, this.#neededBytes)) as Slice)
      bytes = bytes.subarray(this.#neededBytes)
    }
    this.#pending = [bytes]
    this.#pendingBytes = bytes.length
  }

  #consume(slice: Slice): void {
    const { values, keys } = this.#open.at(-1) ?? this.#root
    if (slice[0] === 'value') values.push(slice[1])
    else if (slice[0] === 'elements') for (const element of slice[1]) values.push(element)
    else if (slice[0] === 'key') keys?.push(slice[1])
    else if (slice[0] === 'end') {
      assert(this.#open.pop() !== undefined, 'only an open value ends')
      assert((keys ?? values).length === values.length, 'each value of an object has a key')
      const value = keys ? Object.fromEntries(keys.map((key, at) => [key, values[at]])) : values
      this.#consume(['value', value])
    } else this.#open.push({ values: [], keys: slice[0] === 'object' ? [] : undefined })
  }
}
