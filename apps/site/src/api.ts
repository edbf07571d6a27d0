import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { build } from 'vite'
import { addressOf } from './addresses.ts'
import { type Declaration, type Member, type ModuleDocs, ModuleReader } from './declarations.ts'
import { holdsDeprecated, isInternal, type Package, packagesOf } from './entry-points.ts'
import { type FindEntry, guidesOf } from './guides.ts'
import { type DocumentedPackage, pageOf, pagesOf } from './pages.ts'
import { passagesOf } from './passages.ts'
import { pathsIn } from './paths.ts'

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
      ({ specifier, file }) => [specifier, current(reader.docsOf(file), reader)] as const,
    )
    return { ...one, entryPoints, modules: new Map(modules) }
  })
}

function current(module: ModuleDocs, reader: ModuleReader): ModuleDocs {
  const declarations = module.declarations
    .filter(({ isHidden }) => !isHidden)
    .map(withNamesake)
    .map((one) => ({ ...one, members: shownMembers(one, reader) }))
  return { ...module, declarations }
}

/** One entry for a type and a value of the same name, such as an interface and its injection token. */
function withNamesake(value: Declaration): Declaration {
  const { namesake } = value
  if (namesake === undefined) return value
  const text = [namesake, value].map(({ comment }) => comment?.text ?? '').join('\n\n')
  return {
    ...namesake,
    name: value.name,
    signature: `${namesake.signature}\n${value.signature}`,
    comment: namesake.comment && { ...namesake.comment, text },
  }
}

/**
 * Required members come first. Inherited ones are shown too, because a parent need not be exported. A type's
 * signature has its own.
 */
function shownMembers(declaration: Declaration, reader: ModuleReader): readonly Member[] {
  const { kind, members } = declaration
  const inherited = reader.inheritedBy(declaration).map(withOptionalMark)
  return [...(kind === 'type' ? [] : members), ...inherited]
    .filter(({ comment }) => comment?.isHidden !== true)
    .toSorted((one, other) => Number(one.isOptional) - Number(other.isOptional))
}

/** `Partial` and `Required` change whether a member is optional, but not its source. */
function withOptionalMark(member: Member): Member {
  const mark = member.isOptional ? '?' : ''
  const signature = member.signature.replace(/^((?:readonly )?\w+)\??(?=[:(<])/, `$1${mark}`)
  return { ...member, signature }
}

/** Finds the API entry of a name that a source file declares. */
export function entriesOf(packages: readonly DocumentedPackage[]): FindEntry {
  const entries = new Map<string, string>()
  for (const [specifier, { declarations }] of packages.flatMap(({ modules }) => [...modules])) {
    for (const { file, name } of declarations) {
      const key = `${file}#${name}`
      if (!entries.has(key)) entries.set(key, `${pageOf(specifier)}#${name}`)
    }
  }
  return (file, name) => entries.get(`${file}#${name}`)
}

/** The playground's colours and header, and then the manual's own rules. */
function styleOf(root: string): string {
  const shared = ['tokens.css', 'header.css'].map((name) =>
    join(root, 'apps/playground/src/page/styles', name),
  )
  return [...shared, join(import.meta.dirname, 'style.css')]
    .map((path) => readFileSync(path, 'utf8'))
    .join('\n')
}

/** The playground's search as one module, so that both find the same. */
async function finderOf(root: string): Promise<string> {
  const entry = join(root, 'apps/playground/src/search/finder.ts')
  const built = await build({
    configFile: false,
    logLevel: 'error',
    build: { write: false, target: 'es2022', lib: { entry, formats: ['es'] } },
  })
  const [chunk] = [built].flat().flatMap((one) => ('output' in one ? one.output : []))
  if (chunk?.type !== 'chunk') throw new Error(`${entry} has not been bundled`)
  return chunk.code
}

/** Replaces the content of a folder with the guides, the API pages and their search. Returns the number of pages. */
export async function writeApi(
  root: string,
  folder: string,
  isInPlayground = false,
): Promise<number> {
  const packages = documentedPackages(root)
  const guides = guidesOf(root, entriesOf(packages), isInPlayground)
  const pages = pagesOf(packages, guides, isInPlayground)
  const pictures = pathsIn(root, 'docs/pictures/*')
  const files: readonly (readonly [path: string, content: string | Buffer])[] = [
    ...pages,
    ...pictures.map((path) => [addressOf(path), readFileSync(join(root, path))] as const),
    ['style.css', styleOf(root)],
    ['reader.js', readFileSync(join(import.meta.dirname, 'reader.js'))],
    ['search.js', readFileSync(join(import.meta.dirname, 'search.js'))],
    ['finder.js', await finderOf(root)],
    ['passages.json', JSON.stringify(passagesOf(packages, guides))],
  ]
  await rm(folder, { recursive: true, force: true })
  for (const [path, content] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), content)
  }
  return pages.size
}
