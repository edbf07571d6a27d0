import { type Field, fieldOf } from '../field.ts'
import { demand } from '../frames.ts'
import { limits } from '../limits.ts'
import { decodeHuffman } from './huffman.ts'
import { defaultTableBytes, sizeOf, staticTable } from './table.ts'

/** An integer has at most four bytes after its prefix, so that it stays below 2^31. */
const shiftMax = 21

/** Decodes the header blocks of one connection (RFC 7541). After an error its table is unusable. */
export class HpackDecoder {
  /** The dynamic table, the newest entry last. */
  readonly #table: Field[] = []
  /** `tableBytes <= capacityBytes <= defaultTableBytes` */
  #tableBytes = 0
  #capacityBytes = defaultTableBytes
  /** The rest of the current block is `bytes[at, to)`. */
  #at = 0
  #to = 0

  /** Decodes the block `bytes[from, to)`. @throws {ConnectionError} */
  decode(bytes: Buffer, from: number, to: number): Field[] {
    const fields: Field[] = []
    let listBytes = 0
    this.#at = from
    this.#to = to
    while (this.#at < to) {
      const first = bytes[this.#at] as number
      if (first >> 5 === 0b001) {
        demand(fields.length === 0, 'compression', 'a table size update follows a field')
        this.#resize(this.#integer(bytes, 5))
        continue
      }
      const field = this.#field(bytes, first)
      // One byte can name a whole table's worth of text.
      listBytes += sizeOf(field)
      demand(listBytes <= limits.headerBytes, 'enhanceYourCalm', 'the headers are too large')
      fields.push(field)
    }
    return fields
  }

  /** §6.1 and §6.2: an indexed field, or a literal that does or does not enter the table. */
  #field(bytes: Buffer, first: number): Field {
    if (first >> 7 === 1) return this.#entry(this.#integer(bytes, 7))
    const entersTable = first >> 6 === 0b01
    const index = this.#integer(bytes, entersTable ? 6 : 4)
    const name = index === 0 ? this.#string(bytes) : this.#entry(index).name
    const field = fieldOf(name, this.#string(bytes))
    if (entersTable) {
      this.#table.push(field)
      this.#tableBytes += sizeOf(field)
      this.#evict()
    }
    return field
  }

  #entry(index: number): Field {
    const field =
      index <= staticTable.length
        ? staticTable[index - 1]
        : this.#table[this.#table.length + staticTable.length - index]
    demand(field !== undefined, 'compression', 'an index is not in the table')
    return field
  }

  #resize(capacityBytes: number): void {
    demand(capacityBytes <= defaultTableBytes, 'compression', 'the table would be too large')
    this.#capacityBytes = capacityBytes
    this.#evict()
  }

  #evict(): void {
    while (this.#tableBytes > this.#capacityBytes)
      this.#tableBytes -= sizeOf(this.#table.shift() as Field)
  }

  /** §5.1 */
  #integer(bytes: Buffer, prefixBits: number): number {
    const prefixMax = (1 << prefixBits) - 1
    let value = this.#byte(bytes) & prefixMax
    if (value < prefixMax) return value
    for (let shift = 0; ; shift += 7) {
      demand(shift <= shiftMax, 'compression', 'an integer is too large')
      const byte = this.#byte(bytes)
      value += (byte & 0x7f) << shift
      if (byte < 0x80) return value
    }
  }

  /** §5.2 */
  #string(bytes: Buffer): string {
    const first = this.#at
    const length = this.#integer(bytes, 7)
    const from = this.#at
    this.#at += length
    demand(this.#at <= this.#to, 'compression', 'a header block ends within a string')
    const isHuffman = (bytes[first] as number) >= 0x80
    return isHuffman
      ? decodeHuffman(bytes, from, this.#at)
      : bytes.toString('latin1', from, this.#at)
  }

  #byte(bytes: Buffer): number {
    demand(this.#at < this.#to, 'compression', 'a header block ends within a field')
    return bytes[this.#at++] as number
  }
}
