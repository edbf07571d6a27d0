/**
 * Packs libraries for a project that installs them without a registry.
 *
 * pnpm and Yarn would look up a dependency on another of our libraries in the registry, even if the project has its
 * tarball. So these tarballs name each other as peers, which every package manager takes from the project.
 */
import { execFile } from 'node:child_process'
import { globSync, readFileSync } from 'node:fs'
import { cp, mkdir, mkdtempDisposable, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { promisify } from 'node:util'

type Ranges = Readonly<Record<string, string>>

interface Manifest {
  readonly private?: boolean
  readonly dependencies?: Ranges
  readonly peerDependencies?: Ranges
}

const packages = join(import.meta.dirname, '../packages')
const scope = '@lockstep/'

/** By the name without the scope. */
export const libraries: ReadonlyMap<string, Manifest> = new Map(
  globSync(join(packages, '*/package.json'))
    .toSorted()
    .flatMap((path) => {
      const manifest = JSON.parse(readFileSync(path, 'utf8')) as Manifest
      return manifest.private === true ? [] : [[basename(dirname(path)), manifest] as const]
    }),
)

/** These libraries, and all that they need. */
export function withDependencies(names: readonly string[]): readonly string[] {
  const all = new Set(names)
  // A loop over a set also visits what is added during it.
  for (const name of all)
    for (const dependency of Object.keys(libraries.get(name)?.dependencies ?? {}))
      if (dependency.startsWith(scope)) all.add(dependency.slice(scope.length))
  return [...all]
}

/** Packs built libraries into a folder, and returns the paths of their tarballs. */
export async function packLibraries(
  names: readonly string[],
  folder: string,
): Promise<readonly string[]> {
  await using copies = await mkdtempDisposable(join(tmpdir(), 'lockstep-pack-'))
  for (const name of names) {
    const [source, copy] = [join(packages, name), join(copies.path, name)]
    const leftOut = ['node_modules', 'test'].map((one) => join(source, one))
    await cp(source, copy, { recursive: true, filter: (path) => !leftOut.includes(path) })
    const manifest = withOursAsPeers(libraries.get(name) ?? {})
    await writeFile(join(copy, 'package.json'), `${JSON.stringify(manifest, undefined, 2)}\n`)
  }
  await mkdir(folder, { recursive: true })
  const flags = ['--ignore-scripts', '--silent', `--pack-destination=${folder}`]
  const args = [npmScript(), 'pack', ...flags, ...names.map((name) => `./${name}`)]
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: copies.path })
  return stdout
    .trim()
    .split(/\r?\n/)
    .map((file) => join(folder, file))
}

/** Double quotes work in the shells of Unix and Windows. */
export function installLine(tarballs: readonly string[]): string {
  const quoted = tarballs.map((path) => (/^[\w./:@-]+$/.test(path) ? path : `"${path}"`))
  return `npm install ${quoted.join(' ')}`
}

function withOursAsPeers(manifest: Manifest): Manifest {
  const { ours = [], others = [] } = Object.groupBy(
    Object.entries(manifest.dependencies ?? {}),
    ([name]) => (name.startsWith(scope) ? 'ours' : 'others'),
  )
  return {
    ...manifest,
    dependencies: Object.fromEntries(others),
    peerDependencies: { ...manifest.peerDependencies, ...Object.fromEntries(ours) },
  }
}

/** On Windows, `npm` itself is a batch file, which needs a shell. */
function npmScript(): string {
  const path = process.env['npm_execpath']
  if (path === undefined) throw new Error('Start this with npm, as in `npm run pack:library`')
  return path
}
