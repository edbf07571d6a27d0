import { readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import type {
  CodePlace,
  Explanation,
  SourceExcerpt,
  TracedExperiment,
} from '@lockstep/patterns/lab'
import { ModuleReader } from '../declarations.ts'
import { pageOf } from '../pages.ts'
import { pathsIn } from '../paths.ts'
import { stacksOf } from './call-places.ts'
import { originOf } from './experiments.ts'
import { type Declared, ModuleText } from './module-text.ts'

/** Makes the words and the code of an experiment from the sources of a repository. */
export async function explanationOf(
  root: string,
  experiment: TracedExperiment,
): Promise<Explanation> {
  const { module } = experiment
  const { home, entryPoint } = originOf(experiment)
  const stacks = await stacksOf(root, experiment)
  const sources = excerptsOf(root, experiment, stacks)
  return {
    ...wordsOf(root, `${home}/${module}.ts`),
    apiPage: pageOf(entryPoint),
    sources,
    steps: stacks.map((stack) => {
      const visible = stack.flatMap((place) => shownPlace(sources, place) ?? [])
      return visible.filter(
        ({ path }, i) => visible.findIndex((other) => other.path === path) === i,
      )
    }),
  }
}

/** Where a reader sees a line. Without its tracing, a line may be part of the one above. */
function shownPlace(
  sources: readonly SourceExcerpt[],
  { path, line }: CodePlace,
): CodePlace | undefined {
  const parts = sources.find((source) => source.path === path)?.parts ?? []
  const part = parts.find(
    (lines) => (lines[0]?.number ?? 0) <= line && line <= (lines.at(-1)?.number ?? 0),
  )
  const shown = part?.findLast(({ number }) => number <= line)
  return shown === undefined ? undefined : { path, line: shown.number }
}

/** The parts of a module's doc comment. */
function wordsOf(
  root: string,
  file: string,
): Pick<Explanation, 'intent' | 'whenNot' | 'inLockstep'> {
  const text = ModuleReader.on(root, () => undefined).docsOf(file).comment?.text ?? ''
  const paragraphs = text.split('\n\n').map((each) => each.replaceAll('\n', ' '))
  const after = (start: string): string => {
    const found = paragraphs.find((each) => each.startsWith(start))
    if (found === undefined) throw new Error(`${file} has no paragraph that begins with '${start}'`)
    return found
  }
  const whenNot = after('When not to use it: ').replace('When not to use it: ', '')
  return {
    intent: paragraphs[0] ?? '',
    whenNot: `${whenNot.charAt(0).toUpperCase()}${whenNot.slice(1)}`,
    inLockstep: after('Lockstep '),
  }
}

/**
 * The function `run` with everything that it needs from its file, then the module of the pattern
 * and other imported components. A component has its imported names, every declaration that was
 * busy, and the private ones that these mention.
 */
function excerptsOf(
  root: string,
  experiment: TracedExperiment,
  stacks: readonly (readonly CodePlace[])[],
): readonly SourceExcerpt[] {
  const { id, module: pattern } = experiment
  const { home, showsInternals } = originOf(experiment)
  const busy = stacks.flat()
  const isComponent = (path: string): boolean =>
    path.startsWith(`${home}/lab/models/`) ||
    (path.startsWith(home) && !path.startsWith(`${home}/lab/`))
  const callers = stacks.flatMap((stack) => stack.find(({ path }) => isComponent(path))?.path ?? [])
  const read = (path: string): ModuleText =>
    new ModuleText(path, readFileSync(join(root, path), 'utf8'))
  for (const file of pathsIn(root, `${home}/lab/experiments/*.ts`)) {
    const module = read(file)
    const run = module.runOf(id)
    if (run === undefined) continue
    const used = closure(module, module.namesIn(run), () => true)
    const specifiers = new Map([...module.imported].filter(([name]) => used.has(name)))
    const paths = [...specifiers.values()].map((specifier) => posix.join(file, '..', specifier))
    const own = { path: file, parts: [...partsOf(module, used), module.linesOf(run)] }
    // The module of a principle is its checker. The experiment itself has the two designs.
    if (experiment.group === 'principles') return [own]
    const components = [
      ...new Set([`${home}/${pattern}.ts`, ...(showsInternals ? callers : paths)]),
    ]
      .filter(isComponent)
      .map((path): SourceExcerpt => {
        const component = read(path)
        const imported = [...specifiers.keys()].filter((name) => component.declared.has(name))
        const first = new Set([...imported, ...busyNames(component, path, busy)])
        const all = closure(component, first, ({ isExported }) => !isExported)
        return { path, parts: partsOf(component, all) }
      })
    return [own, ...components.filter(({ parts }) => parts.length > 0)]
  }
  throw new Error(`there is no experiment ${id} in ${home}/lab/experiments`)
}

/** Names, and all names that their declarations mention, if `follows` accepts these. */
function closure(
  module: ModuleText,
  names: ReadonlySet<string>,
  follows: (declared: Declared) => boolean,
): ReadonlySet<string> {
  const all = new Set(names)
  for (const name of all) {
    for (const span of module.declared.get(name) ?? [])
      for (const inner of module.namesIn(span))
        if (module.declared.get(inner)?.some(follows)) all.add(inner)
  }
  return all
}

function busyNames(
  module: ModuleText,
  path: string,
  busy: readonly CodePlace[],
): readonly string[] {
  const lines = busy.filter((place) => place.path === path).map(({ line }) => line)
  return [...module.declared].flatMap(([name, spans]) =>
    spans.some(({ start, end }) =>
      lines.some((line) => module.lineAt(start) <= line && line <= module.lineAt(end)),
    )
      ? [name]
      : [],
  )
}

function partsOf(module: ModuleText, names: ReadonlySet<string>): SourceExcerpt['parts'] {
  return [...module.declared]
    .flatMap(([name, spans]) => (names.has(name) ? spans : []))
    .toSorted((a, b) => a.start - b.start)
    .map((span) => module.linesOf(span))
}
