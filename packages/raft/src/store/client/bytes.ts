/** A value to write. The store keeps bytes as the string that `textOfBytes` returns. */
export type TextOrBytes = string | Uint8Array

/** Stays below the engine's limit on function arguments. */
const chunkBytes = 8192

/**
 * Encodes bytes as a string for the store: one character for each byte (Latin-1). Such strings compare and
 * sort as their bytes do. Each byte counts as one towards `entryBytesMax`.
 */
export function textOfBytes(bytes: Uint8Array): string {
  let text = ''
  for (let at = 0; at < bytes.length; at += chunkBytes) {
    text += String.fromCharCode(...bytes.subarray(at, at + chunkBytes))
  }
  return text
}

/** Decodes a string from `textOfBytes`; `undefined` if it has a character above U+00FF. */
export function bytesOfText(text: string): Uint8Array | undefined {
  const bytes = new Uint8Array(text.length)
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at)
    if (code > 0xff) return undefined
    bytes[at] = code
  }
  return bytes
}

/** Encodes bytes as a string. Other values pass through to the operation's validation. */
export function toStoredValue<Other>(value: Uint8Array | Other): string | Other {
  return value instanceof Uint8Array ? textOfBytes(value) : value
}
