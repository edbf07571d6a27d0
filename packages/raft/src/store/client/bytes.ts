/** A value as a caller gives it. The store keeps bytes as the text that `textOfBytes` makes. */
export type TextOrBytes = string | Uint8Array

/** A function takes only so many arguments safely. */
const chunkBytes = 8192

/**
 * The text that stands for bytes in the store: one character for each byte (Latin-1). Such texts
 * compare and sort as their bytes do. Each byte counts as one towards `entryBytesMax`.
 */
export function textOfBytes(bytes: Uint8Array): string {
  let text = ''
  for (let at = 0; at < bytes.length; at += chunkBytes) {
    text += String.fromCharCode(...bytes.subarray(at, at + chunkBytes))
  }
  return text
}

/** The bytes that a value stands for; `undefined` if it has a character above U+00FF. */
export function bytesOfText(text: string): Uint8Array | undefined {
  const bytes = new Uint8Array(text.length)
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at)
    if (code > 0xff) return undefined
    bytes[at] = code
  }
  return bytes
}

/** Turns bytes into their text, and leaves any other value to the check of the operation. */
export function stored<Other>(value: Uint8Array | Other): string | Other {
  return value instanceof Uint8Array ? textOfBytes(value) : value
}
