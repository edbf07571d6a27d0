import { createRequire } from 'node:module'

type Crc = (part: Uint8Array, before: number) => number

/** The lookup table for the reflected Castagnoli polynomial. */
const remainders = Int32Array.from({ length: 256 }, (_, byte) => {
  let rest = byte
  for (let bit = 0; bit < 8; bit++) rest = (rest >>> 1) ^ (rest & 1 ? 0x82f6_3b78 : 0)
  return rest
})

/** CRC-32C in JavaScript, a byte at a time (Sarwate, 1988). */
export function crc32cByTable(part: Uint8Array, before: number): number {
  let crc = ~before
  for (let at = 0; at < part.length; at++) {
    crc = (crc >>> 8) ^ (remainders[(crc ^ (part[at] as number)) & 0xff] as number)
  }
  return ~crc >>> 0
}

/**
 * Hardware-accelerated CRC-32C, if the optional package is installed. A bundler does not follow this
 * `require`, so a bundle needs no loader for native code.
 */
function nativeCrc32c(): Crc | undefined {
  try {
    return (createRequire(import.meta.url)('@node-rs/crc32') as { readonly crc32c: Crc }).crc32c
  } catch {
    return undefined
  }
}

const crc32c = nativeCrc32c() ?? crc32cByTable

/** CRC-32C (Castagnoli) of all parts together. */
export function checksum(...parts: readonly Uint8Array[]): number {
  let crc = 0
  for (const part of parts) crc = crc32c(part, crc)
  return crc >>> 0
}

/** Continues a CRC-32C with one more part. The checksum of no bytes is 0. */
export function updateChecksum(before: number, part: Uint8Array): number {
  return crc32c(part, before) >>> 0
}
