/**
 * Decodes HPACK's Huffman code (RFC 7541, §5.2).
 *
 * The code is canonical: codes of one length are consecutive numbers in the order of their symbols, and each length
 * continues where the one before has ended. So the lengths alone define it.
 */
import { demand } from '../frames.ts'

/** The length in bits of the code of each byte, and last of EOS (appendix B). */
const codeLengths: readonly number[] = [
  13, 23, 28, 28, 28, 28, 28, 28, 28, 24, 30, 28, 28, 30, 28, 28, 28, 28, 28, 28, 28, 28, 30, 28,
  28, 28, 28, 28, 28, 28, 28, 28, 6, 10, 10, 12, 13, 6, 8, 11, 10, 10, 8, 11, 8, 6, 6, 6, 5, 5, 5,
  6, 6, 6, 6, 6, 6, 6, 7, 8, 15, 6, 12, 10, 13, 6, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7, 7,
  7, 7, 7, 7, 7, 7, 8, 7, 8, 13, 19, 13, 14, 6, 15, 5, 6, 5, 6, 5, 6, 6, 6, 5, 7, 7, 6, 6, 6, 5, 6,
  7, 6, 5, 5, 6, 7, 7, 7, 7, 7, 15, 11, 14, 13, 28, 20, 22, 20, 20, 22, 22, 22, 23, 22, 23, 23, 23,
  23, 23, 24, 23, 24, 24, 22, 23, 24, 23, 23, 23, 23, 21, 22, 23, 22, 23, 23, 24, 22, 21, 20, 22,
  22, 23, 23, 21, 23, 22, 22, 24, 21, 22, 23, 23, 21, 21, 22, 21, 23, 22, 23, 23, 20, 22, 22, 22,
  23, 22, 22, 23, 26, 26, 20, 19, 22, 23, 22, 25, 26, 26, 26, 27, 27, 26, 24, 25, 19, 21, 26, 27,
  27, 26, 27, 24, 21, 21, 26, 26, 28, 27, 27, 27, 20, 24, 20, 21, 22, 21, 21, 23, 22, 22, 25, 25,
  24, 24, 26, 23, 26, 27, 26, 26, 27, 27, 27, 27, 27, 28, 27, 27, 27, 27, 27, 26, 30,
]

const endOfString = 256
const paddingBitsMax = 7

/** The symbols in the order of their codes, and how many have each length. */
const symbols = Uint16Array.from(codeLengths.keys()).toSorted(
  (a, b) => (codeLengths[a] as number) - (codeLengths[b] as number) || a - b,
)
const counts = Uint16Array.from(
  { length: Math.max(...codeLengths) + 1 },
  (_, bits) => codeLengths.filter((length) => length === bits).length,
)

/** Decodes `bytes[from, to)` to a string with one character for each byte. @throws {ConnectionError} */
export function decodeHuffman(bytes: Buffer, from: number, to: number): string {
  const decoded: number[] = []
  // The bits read so far, and the first code of that length with its position in `symbols`.
  let code = 0
  let bits = 0
  let firstCode = 0
  let firstPosition = 0
  for (let bit = 8 * from; bit < 8 * to; bit++) {
    code = (code << 1) | (((bytes[bit >> 3] as number) >> (7 - (bit & 7))) & 1)
    const count = counts[++bits] as number
    if (code - firstCode < count) {
      const symbol = symbols[firstPosition + code - firstCode] as number
      demand(symbol !== endOfString, 'compression', 'a string contains EOS')
      decoded.push(symbol)
      code = bits = firstCode = firstPosition = 0
    } else {
      firstPosition += count
      firstCode = (firstCode + count) << 1
    }
  }
  const isPadding = bits <= paddingBitsMax && code === (1 << bits) - 1
  demand(isPadding, 'compression', 'a string has wrong padding')
  return textOf(decoded)
}

/** A short string is cheapest without a buffer, and a long one would not fit on the stack. */
function textOf(bytes: number[]): string {
  return bytes.length <= 64 ? String.fromCharCode(...bytes) : Buffer.from(bytes).toString('latin1')
}
