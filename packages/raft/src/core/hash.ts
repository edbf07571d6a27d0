/** The signed 32-bit FNV-1a hash of a string, for checksums and key distribution. It is not cryptographic. */
export function hashOf(text: string): number {
  let hash = 0x811c9dc5 | 0
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193)
  return hash
}
