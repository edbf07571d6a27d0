/**
 * Where the site publishes a file of the repository. The folders of `docs` are not in an address, so a page keeps its
 * address when it moves to another part of the manual.
 */
import { posix } from 'node:path'

/** A document's or picture's path from the site root. `docs/zh/race.md` is at `guides/docs/race.zh.html`. */
export function addressOf(path: string): string {
  const flat = path
    .replace(/^docs\/zh\/(.+)\.md$/, 'docs/$1.zh.md')
    .replace(/^docs\/\w+\//, 'docs/')
  return posix.join('guides', flat.replace(/\.md$/, '.html'))
}

/** The relative link from a page to an address. Both are paths from the site root. */
export function linkFrom(page: string, address: string): string {
  return posix.relative(posix.dirname(`/${page}`), `/${address}`)
}
