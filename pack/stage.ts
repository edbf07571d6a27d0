/**
 * Copies the built packages to `dist/packages`, which is the content of the all-in-one package `lockstep`.
 *
 * The root manifest depends on each copy by a `file:` path. npm turns these into links in the user's
 * `node_modules/@lockstep`, whereas `bundleDependencies` would stay hidden inside `node_modules/lockstep`.
 * In a checkout, the workspace of the same name takes precedence over the path.
 *
 * The path leaves the package and comes back through `node_modules/lockstep`. Turbo would take a path that stays
 * inside for a dependency of the root on every workspace, and rebuild all of them after any change.
 */
import { globSync, readFileSync, writeFileSync } from 'node:fs'
import { cp, rm } from 'node:fs/promises'
import { basename, dirname, join, matchesGlob, relative } from 'node:path'

interface Manifest {
  readonly private?: boolean
  readonly files: readonly string[]
}

const root = join(import.meta.dirname, '..')
/** Tests name another folder. */
const dist = process.argv[2] ?? join(root, 'dist')
const staged = join(dist, 'packages')

/** npm treats a linked folder as a project: it would install even its `devDependencies`, and run its scripts. */
const isLeftOut = (field: string): boolean => /dependencies|^(scripts|bin|files)$/i.test(field)

async function stage(folder: string, manifest: Manifest): Promise<void> {
  const target = join(staged, basename(folder))
  const included = manifest.files.filter((entry) => !entry.startsWith('!'))
  const excluded = manifest.files.flatMap((entry) => (entry.startsWith('!') ? entry.slice(1) : []))
  // The `*` of Node does not match a leading dot, as in `.tsbuildinfo`. No package ships such a file.
  const filter = (path: string): boolean =>
    !basename(path).startsWith('.') &&
    !excluded.some((pattern) => matchesGlob(relative(folder, path), pattern))
  for (const path of globSync([...included, 'README*.md', 'LICENSE'], { cwd: folder })) {
    await cp(join(folder, path), join(target, path), { recursive: true, filter })
  }
  const kept = Object.fromEntries(Object.entries(manifest).filter(([field]) => !isLeftOut(field)))
  writeFileSync(join(target, 'package.json'), `${JSON.stringify(kept, undefined, 2)}\n`)
}

await import('./stamp.ts')
await rm(staged, { recursive: true, force: true })
for (const path of globSync('{packages,apps}/*/package.json', { cwd: root })) {
  const manifest = JSON.parse(readFileSync(join(root, path), 'utf8')) as Manifest
  if (manifest.private !== true) await stage(join(root, dirname(path)), manifest)
}
// The packages' READMEs link to these by relative paths.
await rm(join(dist, 'docs'), { recursive: true, force: true })
for (const path of globSync(['docs/*.md', '{README*,CONTRIBUTING}.md'], { cwd: root }))
  await cp(join(root, path), join(dist, path))
