import { readFileSync } from 'node:fs'

const registry = readFileSync(new URL('../../areas.ts', import.meta.url), 'utf8')
const modules = await Promise.all(
  Array.from(registry.matchAll(/^import (?!type)[^']*'([^']+)'/gm), async ([, specifier = '']) => ({
    specifier,
    exports: (await import(specifier)) as object,
  })),
)

/** The source of an expression that loads one of the values which `areas.ts` imports, without the other areas. */
export function lazyImportOf(value: unknown): string {
  for (const { specifier, exports } of modules) {
    const [name] = Object.entries(exports).find(([, exported]) => exported === value) ?? []
    if (name !== undefined) return `(await import('${specifier}')).${name}`
  }
  throw new Error(
    'areas.ts must import each lab, and the experiments and words of each traced area, from a package.',
  )
}
