import { parseSync } from 'vite'

/** A value that a module takes from another. The name `*` stands for the whole module. */
export interface Import {
  readonly specifier: string
  readonly name: string
}

/** What connects a module to others at run time. Types are left out, because Node strips them. */
export interface ModuleLinks {
  readonly imports: readonly Import[]
  /** Each exported name, with its import if the module only passes it on. */
  readonly exports: ReadonlyMap<string, Import | undefined>
  /** The strings that look like the path of a module, such as a program that a test starts. */
  readonly paths: readonly string[]
}

export function linksOf(file: string, source: string): ModuleLinks {
  const { staticImports, staticExports } = parseSync(file, source).module
  const imports = staticImports.flatMap(({ moduleRequest: { value: specifier }, entries }) =>
    entries.length === 0
      ? [{ specifier, name: '*' }]
      : entries
          .filter(({ isType }) => !isType)
          .map(({ importName }) => ({ specifier, name: importName.name ?? '*' })),
  )
  const exports = new Map<string, Import | undefined>()
  for (const entry of staticExports.flatMap(({ entries }) => entries)) {
    if (entry.isType) continue
    const specifier = entry.moduleRequest?.value
    const origin = specifier ? { specifier, name: entry.importName.name ?? '*' } : undefined
    exports.set(entry.exportName.name ?? 'default', origin)
    if (origin !== undefined) imports.push(origin)
  }
  const paths = source.matchAll(/(?<!from )'([\w./-]+\.[jt]s)(?:\?\w+)?'/g)
  return { imports, exports, paths: Array.from(paths, ([, path = '']) => path) }
}
