import { createHash, randomBytes, timingSafeEqual } from 'node:crypto'

/** A new secret, or the key of a link: 128 random bits that need no escaping in a URL. */
export function newKey(): string {
  return randomBytes(16).toString('hex')
}

/** Compares in constant time, so that the time of a refusal tells nothing about the key. */
export function isKey(given: string | undefined, key: string | undefined): boolean {
  if (given === undefined || key === undefined) return false
  const digestOf = (text: string): Buffer => createHash('sha256').update(text).digest()
  return timingSafeEqual(digestOf(given), digestOf(key))
}
