// The main module of msgpackr loads a native string extractor. Its strings are slices of one string that
// holds the whole document. One slice keeps the whole document in memory, and comparing slices takes seven
// times as long. So this file imports the pure JavaScript module.
import type { Shapes } from '@lockstep/process'
import { addExtension, Packr, RESERVE_START_SPACE } from 'msgpackr/pack'
import * as v from 'valibot'
import { HostError } from './host-error.ts'
import { needsExactReader, readExactly } from './msgpack/exact-reader.ts'
import { writable } from './msgpack/exact-writer.ts'

/** A separately encoded value nested in another. Decoding the outer value leaves this one encoded. */
export class EncodedValue {
  readonly bytes: Uint8Array

  constructor(bytes: Uint8Array) {
    this.bytes = bytes
  }
}

addExtension({
  Class: EncodedValue,
  type: 1,
  pack: ({ bytes }: EncodedValue) => bytes,
  unpack: (bytes: Uint8Array) => new EncodedValue(bytes),
})

/**
 * msgpackr compiles each shape to a function. So a key must be a plain identifier, and the number
 * of shapes is limited.
 */
const key = v.pipe(v.string(), v.regex(/^(?!__(proto|keys)__$)[A-Za-z_$][\w$]{0,63}$/))
const shape = v.pipe(
  v.array(key),
  v.minLength(1),
  v.maxLength(32),
  v.check((keys) => new Set(keys).size === keys.length, 'a key appears twice'),
)

/**
 * msgpackr numbers shapes with one byte. These shapes take one half of the numbers, and the shapes
 * that a document defines take the other half.
 */
const shapesMax = 32
const shapesTextMax = 4_000

/** Validates a list of shapes. */
export const ShapesSchema: v.GenericSchema<Shapes> = v.pipe(
  v.array(shape),
  v.maxLength(shapesMax),
  v.check(
    (shapes) => JSON.stringify(shapes).length <= shapesTextMax,
    `the shapes take more than ${shapesTextMax} characters`,
  ),
)

/**
 * Encodes plain data as msgpack. Every decode returns what was encoded, whatever the codec has read before.
 *
 * Both sides agree on some shapes (lists of keys) beforehand. An object of such a shape is written with the
 * number of the shape. Other shapes are defined within the document, at the first object that has them.
 *
 * A reader must parse such definitions again from every document, which costs as much as dozens of values.
 * The JavaScript engine then also gives equal objects different hidden classes, and later code runs slower on
 * them. So the shapes of the most frequent objects should be agreed on.
 */
export class Codec {
  readonly shapes: Shapes
  readonly #packr: Packr

  constructor(shapes: Shapes) {
    this.shapes = shapes
    const agreed = {
      // msgpackr asks for these again after a document has defined another shape with the same
      // number.
      getStructures: () => shapes.map((keys) => [...keys]),
      shouldShareStructure: () => false,
      maxSharedStructures: shapesMax,
      maxOwnStructures: shapesMax,
    }
    this.#packr = new Packr({ mapsAsObjects: true, ...(shapes.length === 0 ? {} : agreed) })
    // This loads the shapes. Otherwise msgpackr does so amid the first document, and goes on in a copy of it.
    this.#packr.pack(null)
  }

  /** Encodes a value. The returned bytes belong to the caller. */
  encode(value: unknown): Uint8Array {
    return this.#packr.pack(writable(value))
  }

  /**
   * Encodes a value after `headroom` reserved bytes, at most 255, so that the caller can prepend a header
   * without copying.
   */
  encodeWithHeadroom(headroom: number, value: unknown): Uint8Array {
    return this.#packr.pack(writable(value), RESERVE_START_SPACE | headroom)
  }

  /**
   * Decodes what `encode` returned.
   *
   * @throws `Error` if the bytes are not msgpack.
   */
  decode(bytes: Uint8Array): unknown {
    const document = Buffer.isBuffer(bytes)
      ? bytes
      : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
    return needsExactReader(document)
      ? readExactly(document, this.shapes)
      : this.#packr.unpack(document)
  }
}

/** The codec without agreed shapes. Any reader understands its documents. */
export const plain: Codec = new Codec([])

/**
 * The size of the codec cache. All nodes and clients of one build share a codec. The limit keeps a peer that
 * sends ever new shapes from exhausting memory.
 */
const cachedMax = 16
const cache = new Map<string, Codec>([['[]', plain]])

/**
 * Returns the codec for these shapes. Equal shapes get the same codec.
 *
 * @throws `HostError` with code `bad-shapes` if the shapes are not valid.
 */
export function codecOf(shapes: Shapes = []): Codec {
  const name = JSON.stringify(shapes)
  const cached = cache.get(name)
  if (cached !== undefined) return cached
  const checked = v.safeParse(ShapesSchema, shapes)
  if (!checked.success) {
    const text = `the shapes are not valid. Give at most 32 shapes, each a list of at most 32 different identifiers: ${v.summarize(checked.issues)}`
    throw new HostError('bad-shapes', text)
  }
  const codec = new Codec(checked.output)
  if (cache.size < cachedMax) cache.set(name, codec)
  return codec
}
