import { globSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'

type Ranges = Readonly<Record<string, string>>

/** A package that goes to npm: its manifest, and its folder as an absolute path. */
export interface PublishedPackage {
  readonly folder: string
  readonly name: string
  readonly files: readonly string[]
  readonly version: string
  readonly keywords?: readonly string[]
  readonly exports?: Readonly<Record<string, string | { readonly default?: string } | null>>
  readonly dependencies?: Ranges
  readonly optionalDependencies?: Ranges
  readonly peerDependencies?: Ranges
  readonly peerDependenciesMeta?: object
}

export const published: readonly PublishedPackage[] = globSync(
  join(import.meta.dirname, '../{packages,apps}/*/package.json'),
)
  .toSorted()
  .flatMap((path) => {
    const manifest = JSON.parse(readFileSync(path, 'utf8')) as PublishedPackage
    return 'private' in manifest ? [] : [{ ...manifest, folder: dirname(path) }]
  })

export const libraries: readonly PublishedPackage[] = published.filter(
  ({ folder }) => basename(dirname(folder)) === 'packages',
)

/** What a program can import of a package. Paths with a `*` are left out. */
export function entryPointsOf({ name, exports = {} }: PublishedPackage): readonly string[] {
  // Only a checkout can import one that has no `default`.
  return Object.entries(exports).flatMap(([path, target]) =>
    Reflect.has(Object(target), 'default') && !path.includes('*') ? [join(name, path)] : [],
  )
}

/** The pages of the manual that continue a package's README. */
const continuations = new Map([
  ['@lockstep/raft', ['../../docs/guides/raft.md']],
  ['@lockstep/zab', ['../../docs/reference/zab.md']],
])

/** A package's README, and the pages that continue it. */
export function readPages({ name, folder }: PublishedPackage): string {
  const pages = ['README.md', ...(continuations.get(name) ?? [])]
  return pages.map((page) => readFileSync(join(folder, page), 'utf8')).join('\n')
}

/** The libraries that those pages tell a reader to pack. */
export function packedBy(one: PublishedPackage): readonly string[] {
  const commands = readPages(one).matchAll(/npm run pack:library -- ([a-z ]+)/g)
  return Array.from(commands, ([, names = '']) => names.split(' ')).flat()
}

/** The blocks of TypeScript in those pages. */
export function examplesOf(one: PublishedPackage): readonly string[] {
  const blocks = readPages(one).matchAll(/```ts\n([\s\S]*?)```/g)
  return Array.from(blocks, ([, code = '']) => code)
}

/** The lines that an example promises to print. Each stands in a comment behind its `console.log`. */
export function promisedBy(example: string): readonly string[] {
  return Array.from(example.matchAll(/console\.log\(.*\/\/ (.+)/g), ([, line = '']) => line)
}
