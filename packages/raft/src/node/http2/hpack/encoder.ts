import type { Field, HeaderList } from '../field.ts'
import { defaultTableBytes, sizeOf, staticTable } from './table.ts'

/** The first bits of each representation (§6). */
const patterns = { indexed: 0x80, entersTable: 0x40, sizeUpdate: 0x20, literal: 0x00 } as const

/**
 * Encodes the header blocks of one connection (RFC 7541), which must be sent in that order.
 *
 * A server has few distinct headers. The frequent ones enter the client's table, and stay there, so each takes one
 * byte from then on. All others are plain literals.
 */
export class HpackEncoder {
  /** The client's dynamic table, the newest entry last. */
  #table: Field[] = []
  #freeBytes = defaultTableBytes
  #mustAnnounceEmptyTable = false
  /** The blocks that consist of indices, which hold until the table changes. */
  readonly #blocks = new Map<HeaderList, Uint8Array>()

  /** The client has limited its table. Few clients do, and they get only literals. */
  limitTable(tableBytes: number): void {
    if (tableBytes >= defaultTableBytes) return
    this.#table = []
    this.#freeBytes = 0
    this.#mustAnnounceEmptyTable = true
    this.#blocks.clear()
  }

  encode(list: HeaderList): Uint8Array {
    const known = this.#blocks.get(list)
    if (known !== undefined) return known
    const bytes: number[] = this.#mustAnnounceEmptyTable ? [patterns.sizeUpdate] : []
    this.#mustAnnounceEmptyTable = false
    const isIndexed = list.fields.every((field) => this.#table.includes(field))
    for (const field of list.fields) this.#encodeField(bytes, field, list.isFrequent)
    const block = Uint8Array.from(bytes)
    if (list.isFrequent && isIndexed) this.#blocks.set(list, block)
    return block
  }

  #encodeField(bytes: number[], field: Field, isFrequent: boolean): void {
    const position = this.#table.indexOf(field)
    if (position >= 0) {
      const index = staticTable.length + this.#table.length - position
      return pushInteger(bytes, patterns.indexed, 7, index)
    }
    const entersTable = isFrequent && sizeOf(field) <= this.#freeBytes
    bytes.push(entersTable ? patterns.entersTable : patterns.literal)
    pushString(bytes, field.name)
    pushString(bytes, field.value)
    if (!entersTable) return
    this.#table.push(field)
    this.#freeBytes -= sizeOf(field)
    this.#blocks.clear()
  }
}

/** §5.1 */
function pushInteger(bytes: number[], pattern: number, prefixBits: number, value: number): void {
  const prefixMax = (1 << prefixBits) - 1
  bytes.push(pattern | Math.min(value, prefixMax))
  if (value < prefixMax) return
  let rest = value - prefixMax
  for (; rest >= 0x80; rest >>= 7) bytes.push(0x80 | (rest & 0x7f))
  bytes.push(rest)
}

/** §5.2, without the Huffman code. */
function pushString(bytes: number[], text: string): void {
  pushInteger(bytes, 0, 7, text.length)
  for (let at = 0; at < text.length; at++) bytes.push(text.charCodeAt(at))
}
