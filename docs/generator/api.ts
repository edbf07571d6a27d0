import { globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { ModuleReader } from './declarations.ts'
import { packagesOf } from './entry-points.ts'
import { guidesOf } from './guides.ts'
import { type DocumentedPackage, pagesOf } from './pages.ts'
import { passagesOf } from './passages.ts'

/** Reads all packages of a repository with the doc comments of what they export. */
export function documentedPackages(root: string): readonly DocumentedPackage[] {
  const packages = packagesOf(root)
  const files = new Map(
    packages.flatMap(({ entryPoints }) =>
      entryPoints.map(({ specifier, file }) => [specifier, file] as const),
    ),
  )
  const reader = ModuleReader.on(root, (specifier) => files.get(specifier))
  return packages.map((one) => ({
    ...one,
    modules: new Map(
      one.entryPoints.map(({ specifier, file }) => [specifier, reader.docsOf(file)] as const),
    ),
  }))
}

/** Replaces the content of a folder with the guides, the API pages and their search. Returns the number of pages. */
export function writeApi(root: string, folder: string): number {
  const [packages, guides] = [documentedPackages(root), guidesOf(root)]
  const pages = pagesOf(packages, guides)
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
