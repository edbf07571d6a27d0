/** The seed of a named random stream: the FNV-1a hash of its name, starting from the run's seed. */
export function streamSeed(seed: number, name: string): number {
  let value = seed ^ 0x811c9dc5
  for (let i = 0; i < name.length; i++) value = Math.imul(value ^ name.charCodeAt(i), 0x01000193)
  return mix(value)
}

/** The k-th number of the stream with that seed, in [0, 1). */
export function drawAt(seed: number, k: number): number {
  return mix(seed + Math.imul(k, 0x9e3779b9)) / 2 ** 32
}

/** A bijective 32-bit mixer: every input bit affects every output bit. */
function mix(value: number): number {
  let x = value
  x = Math.imul(x ^ (x >>> 16), 0x21f0aaad)
  x = Math.imul(x ^ (x >>> 15), 0x735a2d97)
  return (x ^ (x >>> 15)) >>> 0
}
