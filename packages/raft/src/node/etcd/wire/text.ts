/**
 * etcd's keys and values are bytes, and those of the store are strings. Bytes that are UTF-8 stand for their
 * string, so `é` is one key for both kinds of client.
 *
 * Other bytes are escaped from their first malformed character on, in a way that keeps their order. They sort
 * just after some character, their anchor, and after all strings that continue from it:
 *
 *     bytes   61 C2 BF …     61 C3            61 C3 80
 *     text    a ¿ …          a ¿ U+FFFF Ã     a À
 *
 * U+FFFF is the greatest code unit, and Unicode reserves it for such uses. The rest follows in Latin-1.
 *
 * One difference remains. The store sorts by UTF-16, in which the characters above U+FFFF come before U+E000.
 * So do all bytes that begin like one of them.
 */
import { isUtf8 } from 'node:buffer'

const escape = '\uffff'
/** Sorts after all of Latin-1. */
const afterLatin1 = '\u0100'

/**
 * Converts an etcd client's bytes to the store's string. Valid UTF-8 is simply decoded.
 *
 * `StoreClient.put(key, bytes)` and `getBytes` use Latin-1 instead, which an etcd client sees encoded as UTF-8. A
 * `StoreClient`'s key with U+FFFF is listed to etcd's clients, but they cannot name it.
 */
export function textOfEtcdBytes(given: Uint8Array): string {
  if (given.length === 0) return ''
  const bytes = Buffer.isBuffer(given) ? given : Buffer.from(given)
  const text = isUtf8(bytes) ? bytes.toString() : escape
  if (!text.includes(escape)) return text
  let at = 0
  for (let length = lengthAt(bytes, 0); length > 0; length = lengthAt(bytes, at)) at += length
  const rest = bytes.subarray(at)
  return bytes.toString('utf8', 0, at) + headOf(rest) + rest.toString('latin1')
}

/** Converts a string in the store to the bytes for an etcd client; the inverse of `textOfEtcdBytes`. */
export function etcdBytesOfText(text: string): Buffer {
  const at = text.indexOf(escape)
  if (at < 0) return Buffer.from(text)
  const from = text[at + 1] === afterLatin1 ? at + 2 : at + 1
  const tail = text.slice(from)
  const rest = Buffer.from(tail, 'latin1')
  const head = headOf(rest)
  const isMalformed = rest.length > 0 && lengthAt(rest, 0) === 0 && !/[\u0100-\uffff]/.test(tail)
  if (!isMalformed || !text.endsWith(head, from)) return Buffer.from(text)
  return Buffer.concat([Buffer.from(text.slice(0, from - head.length)), rest])
}

/**
 * Converts a range end. Clients end a prefix by incrementing its last byte, and the result may sort far from
 * the prefix. So unless both are valid UTF-8, the end is placed just after all keys with the prefix.
 */
export function textOfEnd(end: Uint8Array): string {
  const text = textOfEtcdBytes(end)
  const last = end.at(-1) ?? 0
  const endsText = last !== 0x80 && !text.includes(escape)
  if (last === 0 || endsText) return text
  return `${textOfEtcdBytes(Buffer.concat([end.subarray(0, -1), Buffer.of(last - 1, 0xff)]))}${afterLatin1}`
}

/** The length of the character at an offset; 0 at the end, for a malformed one, and for U+FFFF. */
function lengthAt(bytes: Buffer, at: number): number {
  const [first = 0xff, second = 0, third = 0] = [bytes[at], bytes[at + 1], bytes[at + 2]]
  if (first < 0x80) return 1
  if (first < 0xe0) return first >= 0xc2 && isContinuation(second) ? 2 : 0
  if (first >= 0xf0)
    return beginsAstral(first, second, third) && isContinuation(bytes[at + 3] ?? 0) ? 4 : 0
  if (!isContinuation(second) || !isContinuation(third)) return 0
  const point = ((first & 0xf) << 12) | ((second & 0x3f) << 6) | (third & 0x3f)
  return point >= 0x800 && point !== 0xffff && point >> 11 !== 0x1b ? 3 : 0
}

function isContinuation(byte: number): boolean {
  return byte >> 6 === 2
}

/** Whether three bytes begin a character above U+FFFF. */
function beginsAstral(first: number, second: number, third: number): boolean {
  const plane = ((first - 0xf0) << 2) | ((second & 0x3f) >> 4)
  return isContinuation(second) && isContinuation(third) && plane >= 1 && plane <= 16
}

/** The anchor and the escape that stand before some malformed bytes. */
function headOf(rest: Buffer): string {
  const anchor = anchorOf(rest)
  // These begin like U+E000, so they follow the characters above U+FFFF, and the bytes anchored there.
  return anchor === '\ud7ff' && rest[0] === 0xee
    ? `\u{10ffff}${escape}${afterLatin1}`
    : anchor + escape
}

/** The greatest character whose UTF-8 is less than some malformed bytes. */
function anchorOf(rest: Buffer): string {
  const [first = 0, second = 0, third = 0] = rest.subarray(0, 3)
  let [low, high] = beginsAstral(first, second, third) ? [0xffff, 0x10_ffff] : [0x7f, 0xfffe]
  while (low < high) {
    const middle = Math.ceil((low + high) / 2)
    if (Buffer.from(characterAt(middle)).compare(rest) < 0) low = middle
    else high = middle - 1
  }
  return characterAt(low)
}

/** Surrogates are not characters, and in UTF-16 the one before U+10000 is U+D7FF. */
function characterAt(point: number): string {
  return point >> 11 === 0x1b || point === 0xffff ? '\ud7ff' : String.fromCodePoint(point)
}
