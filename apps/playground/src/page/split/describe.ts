/**
 * Prints, as JSON, the virtual modules through which the worker loads one area at a time. They are derived
 * from the imports of `areas.ts`.
 */
import { readFileSync } from 'node:fs'
import { labs, tracedAreas, ways } from '../../areas.ts'
import { libraryOf } from '../../session/library.ts'

const registry = readFileSync(new URL('../../areas.ts', import.meta.url), 'utf8')
const specifiers = Array.from(
  registry.matchAll(/^import (?!type)[^']*'([^']+)'/gm),
  ([, name = '']) => name,
)
const modules = await Promise.all(
  specifiers.map(async (specifier) => ({
    specifier,
    exports: (await import(specifier)) as object,
  })),
)

/** An expression that loads a value which one of the imports exports. */
function loading(value: unknown): string {
  for (const { specifier, exports } of modules) {
    const [name] = Object.entries(exports).find(([, exported]) => exported === value) ?? []
    if (name !== undefined) return `(await import('${specifier}')).${name}`
  }
  throw new Error(
    'areas.ts must import each lab, and the experiments and words of each traced area, from a package.',
  )
}

/** Parsing JSON is faster than parsing the same data as code. */
function data(value: unknown): string {
  return `export default JSON.parse(${JSON.stringify(JSON.stringify(value))})`
}

/** The home page needs only the phrases for the labs' titles. */
async function overview(language: 'en' | 'zh'): Promise<string> {
  const { phrases = [], ...words } = await library.overview(language)
  return data({
    ...words,
    phrases: phrases.filter(([text]) => labs.some(({ title }) => title === text)),
  })
}

const library = libraryOf({ labs, tracedAreas }, ways)
const loaders = [
  ...labs.map(
    (lab) => `['${lab.name}', async () => ({ labs: [${loading(lab)}], tracedAreas: [] })]`,
  ),
  ...tracedAreas.map(({ experiments, words, ...rest }) => {
    const area = `{ ...${JSON.stringify(rest)}, experiments: ${loading(experiments)}, words: ${loading(words)} }`
    return `['${rest.name}', async () => ({ labs: [], tracedAreas: [${area}] })]`
  }),
]
const searched = [...labs, ...tracedAreas].map(({ experiments, words: { en, zh = en } }) => ({
  experiments: experiments.map(({ id, steps }) => ({
    id,
    steps: steps.map((step) => ({ id: step.id })),
  })),
  words: { en: { experiments: en.experiments }, zh: { experiments: zh.experiments } },
}))

console.log(
  JSON.stringify({
    'virtual:catalogue': data(library.catalogue),
    'virtual:loaders': `export default new Map([${loaders.join(', ')}])`,
    'virtual:overview-en': await overview('en'),
    'virtual:overview-zh': await overview('zh'),
    'virtual:searched': data(searched),
  }),
)
