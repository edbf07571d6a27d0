/** 1 for the characters of ASCII that end a bare token. */
const endsToken = Uint8Array.from({ length: 128 }, (_, code) =>
  code <= 0x20 || '",;()[]{}'.includes(String.fromCharCode(code)) ? 1 : 0,
)

/** Whether a character ends a bare token. */
export function isEnd(code: number): boolean {
  return code < 128 && endsToken[code] === 1
}

export const recentLengthMax = 32
const slots = 1024
const quote = 0x22

/** A cache of the few short keywords and strings that a history repeats, looked up by their bytes. */
export class RecentTokens {
  /** For each slot: the length of its token or 0, and the word of its value. */
  readonly lengths: Uint8Array = new Uint8Array(slots)
  readonly words: Int32Array = new Int32Array(slots)
  readonly #codes = new Uint8Array(slots * recentLengthMax)

  /** The slot of the token at an offset, or -1. The text must continue for more than `recentLengthMax` characters. */
  find(bytes: Uint8Array, at: number): number {
    const slot = slotOf(bytes, at)
    const length = this.lengths[slot]!
    const codes = this.#codes
    const first = slot * recentLengthMax
    for (let i = 0; i < length; i++) if (codes[first + i] !== bytes[at + i]) return -1
    return length > 0 && (codes[first] === quote || isEnd(bytes[at + length]!)) ? slot : -1
  }

  /** Remembers a bare token, or a string with its quotes. */
  add(bytes: Uint8Array, at: number, end: number, word: number): void {
    if (end - at > recentLengthMax || at + 4 > bytes.length) return
    // Skip newlines, which the reader must count, and non-ASCII characters, which all map to one byte.
    for (let i = at; i < end; i++) if (bytes[i]! < 0x20 || bytes[i]! > 0x7e) return
    const slot = slotOf(bytes, at)
    this.lengths[slot] = end - at
    this.words[slot] = word
    for (let i = at; i < end; i++) this.#codes[slot * recentLengthMax + i - at] = bytes[i]!
  }
}

/** Hashes four bytes, which tell common tokens apart. A shorter token takes a few slots, by what follows it. */
function slotOf(bytes: Uint8Array, at: number): number {
  return (
    (7 * bytes[at]! + 961 * bytes[at + 1]! + 31 * bytes[at + 2]! + bytes[at + 3]!) & (slots - 1)
  )
}
