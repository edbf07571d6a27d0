import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

const root = join(import.meta.dirname, '..')

/** A file of the repository. Its path starts at the root and has `/` between its segments. */
export interface Source {
  readonly path: string
  readonly source: string
}

/** The files that globs find, by path. */
export function read(...globs: readonly string[]): readonly Source[] {
  return globSync(globs, { cwd: root })
    .map((path) => path.replaceAll('\\', '/'))
    .toSorted()
    .map((path) => ({ path, source: readFileSync(join(root, path), 'utf8') }))
}

/** A package of the repository, or an app. */
export interface Room {
  /** Without `@lockstep/`. */
  readonly name: string
  /** From the root, such as `packages/sim`. */
  readonly folder: string
  /** The rooms that its code may depend on, by its manifest. */
  readonly dependencies: readonly string[]
  /** Whether it has an entry point `./lab`. */
  readonly hasLab: boolean
}

/** The rooms below `packages` or `apps`. A new one is found by its manifest. */
export function roomsIn(folder: 'packages' | 'apps'): readonly Room[] {
  return read(`${folder}/*/package.json`).map(({ path, source }) => {
    const {
      name,
      dependencies = {},
      peerDependencies = {},
      exports = {},
    } = JSON.parse(source) as {
      readonly name: string
      readonly peerDependencies?: Readonly<Record<string, string>>
      readonly dependencies?: Readonly<Record<string, string>>
      readonly exports?: Readonly<Record<string, unknown>>
    }
    const ours = Object.keys({ ...dependencies, ...peerDependencies }).filter((one) =>
      one.startsWith('@lockstep/'),
    )
    return {
      name: shortOf(name),
      folder: path.replace('/package.json', ''),
      dependencies: ours.map(shortOf),
      hasLab: './lab' in exports || './*' in exports,
    }
  })
}

function shortOf(name: string): string {
  return name.replace('@lockstep/', '')
}
