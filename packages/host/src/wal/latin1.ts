/**
 * Binary data is kept in strings with one character for each byte. In UTF-8, half of those characters
 * take two bytes. So a snapshot stores such a string in Latin-1, as an extension of msgpack.
 */
import { addExtension } from 'msgpackr/pack'

/** Shorter strings are not worth the check. */
const lengthMin = 256

class Latin1 {
  readonly text: string

  constructor(text: string) {
    this.text = text
  }
}

addExtension({
  Class: Latin1,
  type: 2,
  pack: ({ text }: Latin1) => Buffer.from(text, 'latin1'),
  unpack: ({ buffer, byteOffset, length }: Uint8Array) =>
    Buffer.from(buffer, byteOffset, length).toString('latin1'),
})

/** Marks the strings of a value that are shorter in Latin-1. They are decoded as ordinary strings. */
export function withLatin1(value: unknown): unknown {
  if (typeof value === 'string') return isShorterInLatin1(value) ? new Latin1(value) : value
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map(withLatin1)
  if (Object.getPrototypeOf(value) !== Object.prototype) return value
  let marked = value as Record<string, unknown>
  for (const key in marked) {
    const field = marked[key]
    const replaced = withLatin1(field)
    if (!Object.is(replaced, field)) marked = { ...marked, [key]: replaced }
  }
  return marked
}

function isShorterInLatin1(text: string): boolean {
  return (
    text.length >= lengthMin &&
    !/[\u0100-\uffff]/.test(text) &&
    Buffer.byteLength(text) > text.length
  )
}
