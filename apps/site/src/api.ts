import { globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { type ModuleDocs, ModuleReader } from './declarations.ts'
import { holdsDeprecated, isInternal, type Package, packagesOf } from './entry-points.ts'
import { guidesOf } from './guides.ts'
import { type DocumentedPackage, pagesOf } from './pages.ts'
import { passagesOf } from './passages.ts'

/** A reader that follows exports and imports from one of these packages into another. */
export function readerOf(root: string, packages: readonly Package[]): ModuleReader {
  const files = new Map(
    packages.flatMap(({ entryPoints }) =>
      entryPoints.map(({ specifier, file }) => [specifier, file] as const),
    ),
  )
  return ModuleReader.on(root, (specifier) => files.get(specifier))
}

/** Reads all packages of a repository with the doc comments of what they export, unless it is deprecated or internal. */
export function documentedPackages(root: string): readonly DocumentedPackage[] {
  const packages = packagesOf(root)
  const reader = readerOf(root, packages)
  return packages.map((one) => {
    const entryPoints = one.entryPoints.filter(
      ({ specifier, file }) => !holdsDeprecated(file) && !isInternal(specifier),
    )
    const modules = entryPoints.map(
      ({ specifier, file }) => [specifier, current(reader.docsOf(file))] as const,
    )
    return { ...one, entryPoints, modules: new Map(modules) }
  })
}

function current(module: ModuleDocs): ModuleDocs {
  const declarations = module.declarations
    .filter(({ isHidden }) => !isHidden)
    .map((one) => ({
      ...one,
      // The signature of a type already shows its members.
      members: one.members.filter(
        ({ comment }) => one.kind !== 'type' && comment?.isHidden !== true,
      ),
    }))
  return { ...module, declarations }
}

/** Replaces the content of a folder with the guides, the API pages and their search. Returns the number of pages. */
export function writeApi(root: string, folder: string, isInPlayground = false): number {
  const [packages, guides] = [documentedPackages(root), guidesOf(root)]
  const pages = pagesOf(packages, guides, isInPlayground)
  const pictures = globSync('docs/*.png', { cwd: root })
  const files: readonly (readonly [path: string, content: string | Buffer])[] = [
    ...pages,
    ...pictures.map((path) => [join('guides', path), readFileSync(join(root, path))] as const),
    ['style.css', readFileSync(join(import.meta.dirname, 'style.css'))],
    ['search.js', readFileSync(join(import.meta.dirname, 'search.js'))],
    ['minisearch.js', readFileSync(new URL(import.meta.resolve('minisearch')))],
    ['passages.json', JSON.stringify(passagesOf(packages, guides))],
  ]
  rmSync(folder, { recursive: true, force: true })
  for (const [path, content] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), content)
  }
  return pages.size
}
