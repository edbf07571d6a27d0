import type { Source } from '../sources.ts'

/**
 * The public functions, classes and constants that no document of their package has in code, each after its entry
 * point. A package's documents are those in its folder, those that these link to, and those that name it.
 */
export function undocumented(
  lines: readonly string[],
  documents: readonly Source[],
): readonly string[] {
  const named = new Map<string, ReadonlySet<string>>()
  return lines.flatMap((line) => {
    const [kind, specifier = '', name = ''] = line.split(' ')
    if (kind !== 'value') return []
    const [, folder = ''] = specifier.split('/')
    const names = named.get(folder) ?? namesFor(folder, documents)
    named.set(folder, names)
    return names.has(name) ? [] : [`${specifier} ${name}`]
  })
}

function namesFor(folder: string, documents: readonly Source[]): ReadonlySet<string> {
  const own = documents.filter(({ path }) => path.startsWith(`packages/${folder}/`))
  const isAbout = (one: Source): boolean =>
    own.includes(one) ||
    one.source.includes(`@lockstep/${folder}`) ||
    own.some(({ source }) => source.includes(`/${one.path}`))
  const code = documents
    .filter(isAbout)
    .flatMap(({ source }) => source.match(/```[^]*?```|`[^`]+`/g) ?? [])
  // A comment is prose, and a word after a dot is a member.
  const bare = code.map((text) => text.replaceAll(/\/\/.*/g, ''))
  return new Set(bare.flatMap((text) => text.match(/(?<![\w$]|[^.]\.)[\w$]+/g) ?? []))
}
