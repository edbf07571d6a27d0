import { globSync } from 'node:fs'
import { sep } from 'node:path'

/** A path with `/` between its segments, as links and import specifiers have it on Windows too. */
function withSlashes(path: string): string {
  return path.split(sep).join('/')
}

/** The files that match a glob, as sorted paths from the root with `/` between their segments. */
export function pathsIn(root: string, glob: string): readonly string[] {
  return globSync(glob, { cwd: root }).map(withSlashes).toSorted()
}
