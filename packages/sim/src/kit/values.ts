import type { Draw } from '../lab/lab.ts'

/** Starts of values that encodings have changed. Bytes are written as Latin-1. */
const prefixes: readonly string[] = [
  '\ufeff',
  '\ufeff订单',
  '库存😀',
  // Not UTF-8: the byte order mark of UTF-16, and a character that is cut off.
  '\u00ff\u00fe\u0000',
  '\u00e5\u00ba',
  '',
]

/**
 * Returns the value of each numbered write, which no other write has. In `unusualShare` of the runs, values
 * begin with byte order marks, Chinese text and bytes that are not UTF-8.
 */
export function drawValues(unusualShare: number, draw: Draw): (write: number) => string {
  if (unusualShare === 0 || draw('unusual values') >= unusualShare) return String
  return (write) => `${prefixes[Math.floor(draw('prefix') * prefixes.length)]}${write}`
}
