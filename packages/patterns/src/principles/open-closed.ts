/**
 * Open–closed: new features extend a system, and existing behaviour stays the same.
 *
 * ```text
 * build(present)         ── inputs ──▶ outputs
 * build(present + added) ── inputs ──▶ the same outputs, and perhaps more
 * ```
 *
 * A design is open for one kind of extension at a time, and a test can check it. `extensionReport` builds a
 * system with and without a new extension and compares the outputs. Earlier outputs must stay the same. An
 * input that was rejected before may succeed now.
 *
 * `editedFiles` checks the same for source files. An extension adds files, and it edits only lists of
 * extensions.
 *
 * When not to use it: for code that has changed only once. An extension point without extensions only
 * confuses its readers.
 *
 * Lockstep uses it in `test/principles.test.ts`: a new stream of draws shifts no other stream. A new fault
 * changes nothing before its time. A new area is one package and one line in each of two lists.
 */
import { isAllowing } from '../callback-results.ts'

/** An input whose output an extension has changed. */
export interface ChangedAnswer<Input, Output> {
  readonly input: Input
  readonly before: Output
  /** Absent if the extended system throws. */
  readonly after?: Output
}

/** The effects of an extension. */
export interface ExtensionReport<Input, Output> {
  /** Must be empty. */
  readonly changed: readonly ChangedAnswer<Input, Output>[]
  /** Inputs that threw an error before and succeed now. */
  readonly gained: readonly Input[]
}

/** A system, an extension, and the inputs to try. */
export interface ExtensionTrial<Extension, Input, Output> {
  /** Builds a new system with exactly these extensions. */
  readonly build: (extensions: readonly Extension[]) => (input: Input) => Output
  readonly present: readonly Extension[]
  readonly added: Extension
  readonly inputs: readonly Input[]
  /** `Object.is` by default. */
  readonly isSame?: (before: Output, after: Output) => boolean
}

/**
 * Compares a system with and without an extension. Both get the inputs in the same order.
 *
 * @example
 * ```ts
 * import { extensionReport } from '@lockstep/patterns/principles/open-closed'
 *
 * const build = (areas: readonly [shape: string, area: (size: number) => number][]) => {
 *   const byShape = new Map(areas)
 *   return (shape: string): number => {
 *     const area = byShape.get(shape)
 *     if (area === undefined) throw new RangeError(shape)
 *     return area(2)
 *   }
 * }
 * const { changed, gained } = extensionReport<[string, (size: number) => number], string, number>({
 *   build,
 *   present: [['square', (side) => side ** 2]],
 *   added: ['cube', (side) => 6 * side ** 2],
 *   inputs: ['square', 'cube', 'circle'],
 * })
 * if (changed.length !== 0 || gained.join() !== 'cube')
 *   throw new Error('the cube adds an answer and changes none')
 * ```
 */
export function extensionReport<Extension, Input, Output>(
  trial: ExtensionTrial<Extension, Input, Output>,
): ExtensionReport<Input, Output> {
  const { build, present, added, inputs, isSame = Object.is } = trial
  const outcomesOf = (extensions: readonly Extension[]): readonly Outcome<Output>[] =>
    inputs.map(catching(build(extensions)))
  const before = outcomesOf(present)
  const after = outcomesOf([...present, added])
  const changed: ChangedAnswer<Input, Output>[] = []
  const gained: Input[] = []
  for (const [i, input] of inputs.entries()) {
    const [was, is] = [before[i], after[i]]
    if (was === undefined) {
      if (is !== undefined) gained.push(input)
    } else if (is === undefined) changed.push({ input, before: was.output })
    else if (!isAllowing(isSame(was.output, is.output))) {
      changed.push({ input, before: was.output, after: is.output })
    }
  }
  return { changed, gained }
}

/** `undefined` if the system threw an error. */
type Outcome<Output> = { readonly output: Output } | undefined

function catching<Input, Output>(system: (input: Input) => Output) {
  return (input: Input): Outcome<Output> => {
    try {
      return { output: system(input) }
    } catch {
      return undefined
    }
  }
}

/**
 * Returns the paths of the closed files that a change edits or removes.
 *
 * `before` and `after` map paths to contents or digests. `isOpen` accepts the lists that every extension adds
 * a line to. Linear in the files.
 *
 * @example
 * ```ts
 * import { editedFiles } from '@lockstep/patterns/principles/open-closed'
 *
 * const before = new Map([['core.ts', 'a1'], ['plugins.ts', 'b1']])
 * const after = new Map([['core.ts', 'a2'], ['plugins.ts', 'b2'], ['new.ts', 'c1']])
 * const edited = editedFiles(before, after, (path) => path === 'plugins.ts')
 * if (edited.join() !== 'core.ts') throw new Error('the core was edited')
 * ```
 */
export function editedFiles(
  before: ReadonlyMap<string, string>,
  after: ReadonlyMap<string, string>,
  isOpen: (path: string) => boolean = () => false,
): readonly string[] {
  return [...before].flatMap(([path, was]) =>
    after.get(path) === was || isAllowing(isOpen(path)) ? [] : path,
  )
}

/** @deprecated Use `ExtensionTrial`. */
export type Extending<Extension, Input, Output> = ExtensionTrial<Extension, Input, Output>
