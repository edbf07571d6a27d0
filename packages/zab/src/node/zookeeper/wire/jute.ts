/** Jute, the encoding of ZooKeeper: big-endian numbers, and a length before each string, buffer and vector. */
import type { Zxid } from '../../../core/zxid.ts'

/** A protocol violation, which affects only its own connection. */
export class MalformedError extends Error {}

const half = 2 ** 32

/** Reads the fields of one frame in their order. Every method throws a `MalformedError` beyond its end. */
export class JuteReader {
  readonly #bytes: Buffer
  #at = 0

  constructor(bytes: Buffer) {
    this.#bytes = bytes
  }

  get isAtEnd(): boolean {
    return this.#at === this.#bytes.length
  }

  int(): number {
    return this.#bytes.readInt32BE(this.#advance(4))
  }

  /** A long as a number. Beyond 2^53 it is rounded. */
  long(): number {
    return this.int() * half + (this.int() >>> 0)
  }

  /** A long in two exact halves: a zxid, or the id of a session. Some clients send the zxid -1. */
  zxid(): Zxid {
    return { epoch: this.int(), counter: this.int() >>> 0 }
  }

  flag(): boolean {
    return this.#bytes[this.#advance(1)] !== 0
  }

  /** The result shares its memory with the frame. */
  buffer(): Buffer | null {
    const length = this.int()
    return length === -1 ? null : this.#bytes.subarray(this.#advance(length), this.#at)
  }

  /** `null` is read as the empty string, because kazoo writes it so. */
  text(): string {
    const length = this.int()
    return length === -1 ? '' : this.#bytes.toString('utf8', this.#advance(length), this.#at)
  }

  /**
   * `null` is read as the empty vector. Each item takes some bytes, so a forged count fails at the end of the
   * frame.
   */
  vector<Item>(read: () => Item): readonly Item[] {
    const items: Item[] = []
    for (let left = this.int(); left > 0; left--) items.push(read())
    return items
  }

  /** Advances past a field, and returns its offset. */
  #advance(length: number): number {
    const start = this.#at
    if (length < 0 || start + length > this.#bytes.length) {
      throw new MalformedError(`a field of ${length} bytes does not fit into its frame`)
    }
    this.#at += length
    return start
  }
}

const nothing = Buffer.alloc(0)
const firstBytes = 512

/** Collects frames until they are taken. It holds no memory in between. */
export class JuteWriter {
  #bytes: Buffer = nothing
  #at = 0
  #frameAt = 0

  get length(): number {
    return this.#at
  }

  /** Leaves room for the length of a frame, which `end` fills in. */
  begin(): this {
    this.#frameAt = this.#advance(4)
    return this
  }

  end(): void {
    this.#bytes.writeInt32BE(this.#at - this.#frameAt - 4, this.#frameAt)
  }

  /** A larger number wraps around, as in Java. */
  int(value: number): this {
    const at = this.#advance(4)
    this.#bytes.writeInt32BE(value | 0, at)
    return this
  }

  long(value: number): this {
    return this.int(Math.floor(value / half)).int(value)
  }

  zxid({ epoch, counter }: Zxid): this {
    return this.int(epoch).int(counter)
  }

  flag(value: boolean): this {
    const at = this.#advance(1)
    this.#bytes[at] = Number(value)
    return this
  }

  /** Writes a string, or the buffer that it encodes. */
  text(value: string, encoding: 'utf8' | 'base64' | 'hex' = 'utf8'): this {
    const length = Buffer.byteLength(value, encoding)
    return this.int(length).raw(value, encoding, length)
  }

  /** The same without a length. */
  raw(
    value: string,
    encoding: 'utf8' | 'base64' | 'hex' = 'utf8',
    length: number = Buffer.byteLength(value, encoding),
  ): this {
    const at = this.#advance(length)
    const end = at + this.#bytes.write(value, at, length, encoding)
    // The buffer is uninitialized, and its old content must never reach a client.
    if (end < this.#at) this.#bytes.fill(0, end, this.#at)
    return this
  }

  vector<Item>(items: readonly Item[], write: (item: Item) => void): this {
    this.int(items.length)
    for (const item of items) write(item)
    return this
  }

  /** Everything since the last call. */
  take(): Buffer {
    const written = this.#bytes.subarray(0, this.#at)
    this.#bytes = nothing
    this.#at = 0
    return written
  }

  #advance(length: number): number {
    const start = this.#at
    this.#at += length
    if (this.#at > this.#bytes.length) {
      const larger = Buffer.allocUnsafe(Math.max(firstBytes, 2 * start, this.#at + firstBytes))
      this.#bytes.copy(larger, 0, 0, start)
      this.#bytes = larger
    }
    return start
  }
}
