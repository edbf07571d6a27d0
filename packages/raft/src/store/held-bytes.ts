import { textBytes } from '@lockstep/process/validation'

/** The length from which a value is packed. A shorter one would not save enough to pay for the getter. */
export const packedLengthMin = 256

const wide = /[\u0100-\uffff]/
/** How the etcd gateway keeps bytes that are not UTF-8: after this escape, each is one character. */
const escapedBytes = /\uffff\u0100?([^\u0100-\uffff]*)$/
const escapesInUtf8 = ['\xef\xbf\xbf', '\xef\xbf\xbf\xc4\x80']

/**
 * What a string that is not packed counts towards the quota: its UTF-8, or its memory if that is more. One
 * character above U+00FF makes V8 keep all of them in two bytes.
 */
export function heldTextBytes(text: string): number {
  const bytes = textBytes(text)
  if (bytes === text.length || !wide.test(text)) return bytes
  return Math.max(clientBytes(text, bytes), 2 * text.length)
}

/** What a value counts towards the quota. A long one never takes more memory than its bytes. */
export function heldValueBytes(value: string): number {
  return value.length < packedLengthMin
    ? heldTextBytes(value)
    : clientBytes(value, textBytes(value))
}

/** `heldValueBytes` of a packed value, whose first bytes are UTF-8 up to its last wide character. */
export function heldPackedBytes(bytes: string, utf8Bytes: number): number {
  const isEscaped = escapesInUtf8.some((escape) => bytes.endsWith(escape, utf8Bytes))
  return isEscaped ? bytes.length : utf8Bytes + textBytes(bytes.slice(utf8Bytes))
}

/** The bytes that an etcd client has written, plus those of the escape. */
function clientBytes(text: string, utf8Bytes: number): number {
  const at = utf8Bytes === text.length ? -1 : text.lastIndexOf('\uffff')
  const rest = at < 0 ? '' : (escapedBytes.exec(text.slice(at))?.[1] ?? '')
  return utf8Bytes - textBytes(rest) + rest.length
}
