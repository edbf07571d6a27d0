import { globSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

type Ranges = Readonly<Record<string, string>>

/** A package that goes to npm: its manifest, and its folder as an absolute path. */
export interface PublishedPackage {
  readonly folder: string
  readonly name: string
  readonly version: string
  readonly keywords?: readonly string[]
  readonly exports?: Readonly<Record<string, unknown>>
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

/** What a program can import of a package. Paths with a `*` are left out. */
export function entryPointsOf({ name, exports = {} }: PublishedPackage): readonly string[] {
  return Object.keys(exports).flatMap((path) =>
    exports[path] === null || /[*]|json$/.test(path) ? [] : [join(name, path)],
  )
}

/** The blocks of TypeScript in the README of a package. */
export function examplesOf({ folder }: PublishedPackage): readonly string[] {
  const blocks = readFileSync(join(folder, 'README.md'), 'utf8').matchAll(/```ts\n([\s\S]*?)```/g)
  return Array.from(blocks, ([, code = '']) => code)
}

/** The lines that an example promises to print. Each stands in a comment behind its `console.log`. */
export function promisedBy(example: string): readonly string[] {
  return Array.from(example.matchAll(/console\.log\(.*\/\/ (.+)/g), ([, line = '']) => line)
}
