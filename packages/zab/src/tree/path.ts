import { worded, type WordedFact } from '@lockstep/process'
import { textBytes } from '@lockstep/process/validation'

/** The size limit of a path. A service registry puts a whole URL into one name. */
const pathMax = 16 * 1024

/** The maximum depth of a path. Each write looks at all ancestors of its node, for quotas and watches. */
const depthMax = 512

/**
 * Characters that no name has, as in ZooKeeper: control characters, private ones, and those above 16
 * bits.
 */
const forbidden = /[\p{Cc}\ud800-\uf8ff\ufff0-\u{10ffff}]/u
export const root = '/'

/** Why a string is not a valid path; `undefined` if it is one. */
export function problemOfPath(path: string): string | undefined {
  return violatedPathRule(path)?.text
}

/** Like `problemOfPath`, as a translatable fact. */
export function violatedPathRule(path: string): WordedFact | undefined {
  if (path === root) return undefined
  if (!path.startsWith('/')) return worded('path.relative', "a path begins with '/'")
  if (textBytes(path) > pathMax)
    return worded('path.long', 'a path has at most {n} bytes', { n: pathMax })
  if (forbidden.test(path))
    return worded('path.characters', 'a path has no control characters, and no special ones')
  const names = path.slice(1).split('/')
  if (names.length > depthMax)
    return worded('path.deep', 'a path has at most {n} names', { n: depthMax })
  if (names.includes(''))
    return worded('path.empty-name', "a path has a name between two '/', and does not end with one")
  return names.some((name) => name === '.' || name === '..')
    ? worded('path.dots', "no name in a path is '.' or '..'")
    : undefined
}

/** The parent's path. For the root, this is the root. */
export function parentOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/')) || root
}

/** The name of a node below its parent. */
export function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1)
}

/** Whether a path is another one, or below it. */
export function isWithin(path: string, top: string): boolean {
  return path === top || top === root || path.startsWith(`${top}/`)
}

/** The path of a sequential znode: the requested path followed by ten digits. */
export function sequentialPath(path: string, number: number): string {
  return `${path}${String(number).padStart(10, '0')}`
}
