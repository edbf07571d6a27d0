/**
 * Copies the built packages to `dist/VERSION/packages`, which is the content of the all-in-one package `lockstep`.
 *
 * The root manifest exports each entry point as a subpath, such as `lockstep/raft`. The copies import each other by
 * these subpaths, so they work with any package manager.
 *
 * The root manifest also depends on each copy by a `file:` path. npm turns these into links in the user's
 * `node_modules/@lockstep`. There, `@lockstep/raft` only re-exports `lockstep/raft`, so that a tool that does not
 * resolve links, such as `node --preserve-symlinks`, loads no second copy.
 * In a checkout, the workspace of the same name takes precedence over the path.
 *
 * pnpm must skip these paths, because it looks for them before it unpacks the tarball. So `bundledDependencies` lists
 * them, which pnpm reads first. npm reads `bundleDependencies` first, which is empty. Optional dependencies would not
 * do: pnpm 12 fails on a missing one, and `npm ci --omit=optional` would drop the links.
 *
 * The path leaves the package and comes back through `node_modules/lockstep`. Turbo would take a path that stays
 * inside for a dependency of the root on every workspace, and rebuild all of them after any change.
 *
 * The path has the version, so that an upgrade replaces the links. If an install from git keeps a link into the package
 * that it replaces, npm fails with "Cannot destructure property 'package' of 'node.target'".
 */
import { globSync, readFileSync, writeFileSync } from 'node:fs'
import { cp, rm } from 'node:fs/promises'
import { basename, dirname, join, matchesGlob, posix, relative } from 'node:path'

/** The files of an entry point. Only a checkout can import one that has no `default`. */
interface EntryPoint {
  readonly types?: string
  readonly default?: string
}

interface Manifest {
  readonly version: string
  readonly private?: boolean
  readonly files: readonly string[]
  readonly exports?: Readonly<Record<string, EntryPoint | string | null>>
}

const root = join(import.meta.dirname, '..')
const readManifest = (path: string): Manifest =>
  JSON.parse(readFileSync(join(root, path), 'utf8')) as Manifest
/** Tests name another folder. */
const dist = join(process.argv[2] ?? join(root, 'dist'), readManifest('package.json').version)
const staged = join(dist, 'packages')

/** npm treats a linked folder as a project: it would install even its `devDependencies`, and run its scripts. */
const isLeftOut = (field: string): boolean => /dependencies|^(scripts|bin|files)$/i.test(field)

/** The text before the scope in `from '@lockstep/raft'`, and in an `import` or `resolve` of such a name. */
const scopedImport = /(\b(?:from |import |import\(|resolve\()['"])@lockstep\//g

function importBySubpaths(folder: string): void {
  // The page is a bundle, and the names of its files are hashes of their content.
  for (const name of globSync('**/*.{js,ts}', { cwd: folder, exclude: ['dist/page/**'] })) {
    const path = join(folder, name)
    writeFileSync(path, readFileSync(path, 'utf8').replaceAll(scopedImport, '$1lockstep/'))
  }
}

/** Writes re-exports of an entry point's subpath beside its files, and returns them. The path may have a `*`. */
function reexport(folder: string, path: string, script: string): EntryPoint {
  const beside = (file: string, extension: string): string =>
    file.replace(/\.js$/, `.reexport.${extension}`)
  const [before = '', after = ''] = script.split('*')
  for (const name of globSync(script.replace('*', '**/*'), { cwd: folder })) {
    const matched = `./${name}`.slice(before.length, -after.length)
    const subpath = posix.join('lockstep', basename(folder), path.replace('*', matched))
    for (const extension of ['js', 'd.ts'])
      writeFileSync(join(folder, beside(name, extension)), `export * from '${subpath}'\n`)
  }
  return { types: beside(script, 'd.ts'), default: beside(script, 'js') }
}

function withReexports(folder: string, manifest: Manifest): Manifest {
  if (manifest.exports === undefined) return manifest
  const entries = Object.entries(manifest.exports).map(([path, entry]) => {
    const script = typeof entry === 'string' ? undefined : entry?.default
    return [path, script === undefined ? entry : reexport(folder, path, script)] as const
  })
  return { ...manifest, exports: Object.fromEntries(entries) }
}

async function stage(folder: string, manifest: Manifest): Promise<void> {
  const target = join(staged, basename(folder))
  const included = manifest.files.filter((entry) => !entry.startsWith('!'))
  const excluded = manifest.files.flatMap((entry) => (entry.startsWith('!') ? entry.slice(1) : []))
  // The `*` of Node does not match a leading dot, as in `.tsbuildinfo`. No package ships such a file.
  const filter = (path: string): boolean =>
    !basename(path).startsWith('.') &&
    !excluded.some((pattern) => matchesGlob(relative(folder, path), pattern))
  const documents = ['README*.md', 'ARCHITECTURE.md', 'LICENSE']
  for (const path of globSync([...included, ...documents], { cwd: folder })) {
    await cp(join(folder, path), join(target, path), { recursive: true, filter })
  }
  importBySubpaths(target)
  const fields = Object.entries(withReexports(target, manifest))
  const kept = Object.fromEntries(fields.filter(([field]) => !isLeftOut(field)))
  writeFileSync(join(target, 'package.json'), `${JSON.stringify(kept, undefined, 2)}\n`)
}

await import('./stamp.ts')
await rm(dist, { recursive: true, force: true })
for (const path of globSync('{packages,apps}/*/package.json', { cwd: root })) {
  const manifest = readManifest(path)
  if (manifest.private !== true) await stage(join(root, dirname(path)), manifest)
}
// The packages' READMEs link to these by relative paths.
for (const path of globSync(['docs/**/*.md', '{README*,ARCHITECTURE,CONTRIBUTING}.md'], {
  cwd: root,
}))
  await cp(join(root, path), join(dist, path))
// The apps are staged among the packages.
for (const name of globSync(['*.md', 'docs/**/*.md', 'packages/*/*.md'], { cwd: dist })) {
  const path = join(dist, name)
  writeFileSync(path, readFileSync(path, 'utf8').replaceAll(/(\]\([./]*)apps\//g, '$1packages/'))
}
