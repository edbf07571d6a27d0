/**
 * The secure random numbers and Base64, for Node and browsers. No other file of this package uses
 * the platform.
 */
import type { Randomness } from './randomness.ts'

/** The functions of the platform that this file uses. */
interface Platform {
  readonly crypto: {
    getRandomValues(bytes: Uint8Array): unknown
    readonly subtle: { digest(algorithm: 'SHA-1', bytes: Uint8Array): Promise<ArrayBuffer> }
  }
  readonly TextEncoder: new () => { encode(text: string): Uint8Array }
  btoa(text: string): string
  atob(base64: string): string
}

const platform = globalThis as unknown as Platform

/** The secure random numbers of the platform (Web Crypto). */
export const systemRandomness: Randomness = {
  draw(bytes) {
    platform.crypto.getRandomValues(bytes)
  },
}

/** Encodes text as Base64. Each character must fit into one byte, as in ASCII. */
export function toBase64(text: string): string {
  return platform.btoa(text)
}

/** Decodes what `toBase64` returned. */
export function fromBase64(base64: string): string {
  return platform.atob(base64)
}

/** The SHA-1 digest of a text in UTF-8, as 40 hexadecimal digits. */
export async function sha1(text: string): Promise<string> {
  const digest = await platform.crypto.subtle.digest(
    'SHA-1',
    new platform.TextEncoder().encode(text),
  )
  return Array.from(new Uint8Array(digest), (byte) => byte.toString(16).padStart(2, '0')).join('')
}
