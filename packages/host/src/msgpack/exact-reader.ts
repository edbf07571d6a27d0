/**
 * Reads the documents that msgpackr would read wrongly, and offers no option for. It drops the byte order
 * mark at the start of a long string, replaces lone surrogates, and renames the key `__proto__`. A follower
 * would then hold a different value than its leader.
 *
 * msgpackr is faster, because it compiles each shape. So it still reads all other documents.
 */
import type { Shapes } from '@lockstep/process'
import { Unpackr } from 'msgpackr/unpack'
import { decodeWtf8, findSurrogate } from './wtf8.ts'

const byteOrderMark = Buffer.from('\ufeff')
const protoKey = Buffer.from('__proto__')
/** The type of the extension that defines a shape. The token of the shape, its keys and an object follow. */
const definitionType = 0x72
const firstShapeToken = 0x40
const extensions = new Unpackr()

/** Whether a document may have one of these values. The same bytes can also be a part of something else. */
export function needsExactReader(document: Buffer): boolean {
  return (
    document.includes(byteOrderMark) ||
    findSurrogate(document, 0) >= 0 ||
    document.includes(protoKey)
  )
}

/** @throws `Error` if the bytes are not one value of msgpack. */
export function readExactly(document: Buffer, shapes: Shapes): unknown {
  const reader = new Reader(document, shapes)
  const value = reader.value()
  if (!reader.isAtEnd) throw new Error('the value ends before the end of the document')
  return value
}

class Reader {
  readonly #bytes: Buffer
  /** The keys of each shape, by its token less `firstShapeToken`. */
  readonly #shapes: (readonly string[] | undefined)[]
  #at = 0

  constructor(bytes: Buffer, shapes: Shapes) {
    this.#bytes = bytes
    this.#shapes = [...shapes]
  }

  get isAtEnd(): boolean {
    return this.#at === this.#bytes.length
  }

  value(): unknown {
    const token = this.#unsigned(1)
    if (token < firstShapeToken) return token
    if (token < 0x80) return this.#shaped(token)
    if (token < 0x90) return this.#map(token - 0x80)
    if (token < 0xa0) return this.#array(token - 0x90)
    if (token < 0xc0) return decodeWtf8(this.#take(token - 0xa0))
    if (token >= 0xe0) return token - 0x100
    if (token >= 0xde) return this.#map(this.#unsigned(2 << (token - 0xde)))
    if (token >= 0xdc) return this.#array(this.#unsigned(2 << (token - 0xdc)))
    if (token >= 0xd9) return decodeWtf8(this.#take(this.#unsigned(1 << (token - 0xd9))))
    const start = this.#at - 1
    if (token >= 0xd4) return this.#extension(start, 1 << (token - 0xd4))
    if (token >= 0xca) return this.#number(token)
    if (token >= 0xc7) return this.#extension(start, this.#unsigned(1 << (token - 0xc7)))
    if (token >= 0xc4) return this.#take(this.#unsigned(1 << (token - 0xc4)))
    if (token === 0xc1) throw new Error('msgpack never uses the byte 0xc1')
    return token === 0xc0 ? null : token === 0xc3
  }

  #number(token: number): number | bigint {
    if (token === 0xca) return this.#bytes.readFloatBE(this.#advance(4))
    if (token === 0xcb) return this.#bytes.readDoubleBE(this.#advance(8))
    if (token === 0xcf) return this.#bytes.readBigUInt64BE(this.#advance(8))
    if (token === 0xd3) return this.#bytes.readBigInt64BE(this.#advance(8))
    if (token < 0xcf) return this.#unsigned(1 << (token - 0xcc))
    const length = 1 << (token - 0xd0)
    return this.#bytes.readIntBE(this.#advance(length), length)
  }

  #array(length: number): unknown[] {
    const elements: unknown[] = []
    while (elements.length < length) elements.push(this.value())
    return elements
  }

  #map(size: number): object {
    const fields: (readonly [string, unknown])[] = []
    while (fields.length < size) fields.push([keyOf(this.value()), this.value()])
    return Object.fromEntries(fields)
  }

  /** A token that no shape has is an integer, as in plain msgpack. */
  #shaped(token: number): unknown {
    const keys = this.#shapes[token - firstShapeToken]
    return keys === undefined ? token : Object.fromEntries(keys.map((key) => [key, this.value()]))
  }

  #extension(start: number, length: number): unknown {
    const type = this.#unsigned(1)
    const content = this.#take(length)
    if (type !== definitionType) return extensions.unpack(this.#bytes.subarray(start, this.#at))
    const keys = this.value()
    if (length !== 1 || !Array.isArray(keys)) throw new Error('a shape is not valid')
    const number = content.readUInt8(0) % firstShapeToken
    this.#shapes[number] = keys.map(keyOf)
    return this.#shaped(firstShapeToken + number)
  }

  #unsigned(length: number): number {
    return this.#bytes.readUIntBE(this.#advance(length), length)
  }

  #take(length: number): Buffer {
    return this.#bytes.subarray(this.#advance(length), this.#at)
  }

  /** Skips some bytes, and returns the offset of the first. */
  #advance(length: number): number {
    if (length > this.#bytes.length - this.#at) throw new Error('the document ends within a value')
    this.#at += length
    return this.#at - length
  }
}

function keyOf(value: unknown): string {
  if (typeof value === 'object' && value !== null) throw new Error('a key is an object')
  return String(value)
}
