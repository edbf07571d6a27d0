/**
 * Dependency inversion: policy does not depend on details. Both depend on abstractions.
 *
 * ```text
 * policy ──▶ abstraction ◀── detail          an import in the other direction is found
 * ```
 *
 * In a code base this is a rule for imports. Each layer has a name, its modules, and the layers that it may
 * import. `forbiddenImports` lists every import that violates these rules. Modules are plain data, so any
 * parser and any language will do.
 *
 * When not to use it: if the compiler already refuses such imports, as between unlinked packages. A program
 * of ten files does not need a rule that nobody would break.
 *
 * Lockstep uses it in `test/arrows.test.ts`, which checks the imports between its packages. The simulator and
 * the host import the contract of a process, but no area.
 */

/** One import of a module, or an export from another module. */
export interface Import {
  /** As written in the source. `./` and `../` are relative to the module. */
  readonly specifier: string
  /** Whether the whole statement disappears when types are removed. */
  readonly isTypeOnly: boolean
}

/** A source file with its imports. */
export interface Module {
  /** Segments are separated by `/`. The path starts at the same root as the globs of the layers. */
  readonly path: string
  readonly imports: readonly Import[]
}

/** A named set of modules, and the other layers that it may import. */
export interface Layer {
  readonly name: string
  /**
   * Globs of paths and specifiers. `*` matches within a segment, and `**` matches across segments.
   */
  readonly holds: readonly string[]
  /** The names of the layers that this one may import. */
  readonly may: readonly string[]
}

/** An import that violates the rules. */
export interface ForbiddenImport {
  readonly path: string
  readonly specifier: string
  readonly from: string
  readonly to: string
}

/** Options of the check. */
export interface ImportOptions {
  /** `free` exempts type-only imports from the rules. Default: `bound`. */
  readonly typeImports?: 'free' | 'bound'
}

/**
 * The rules are wrong.
 *
 * - `duplicate-layer`: two layers have the same name.
 * - `unknown-layer`: a layer may import a layer that does not exist.
 * - `layer-cycle`: layers may import each other in a cycle.
 * - `module-without-layer`: no layer holds a module.
 *
 * @example
 * ```ts
 * import { forbiddenImports, LayerError } from '@lockstep/patterns/principles/dependency-inversion'
 *
 * try {
 *   forbiddenImports([{ name: 'core', holds: ['core/**'], may: ['cor'] }], [])
 *   throw new Error('cor is not a layer')
 * } catch (error) {
 *   if (!(error instanceof LayerError) || error.code !== 'unknown-layer') throw error
 * }
 * ```
 */
export class LayerError extends Error {
  readonly code: 'duplicate-layer' | 'unknown-layer' | 'layer-cycle' | 'module-without-layer'

  constructor(code: LayerError['code'], message: string) {
    super(message)
    this.name = 'LayerError'
    this.code = code
  }
}

/**
 * Returns the imports that the layers forbid, in the order of the modules.
 *
 * A path or specifier belongs to the first layer that holds it. Every layer may import modules that
 * no layer holds, such as packages from elsewhere. Linear in imports times globs.
 *
 * @throws {LayerError} if the rules contradict themselves or leave a module out.
 *
 * @example
 * ```ts
 * import { forbiddenImports } from '@lockstep/patterns/principles/dependency-inversion'
 *
 * const layers = [
 *   { name: 'policy', holds: ['src/policy/**'], may: [] },
 *   { name: 'detail', holds: ['src/sql/**'], may: ['policy'] },
 * ]
 * const imports = [{ specifier: '../sql/orders.ts', isTypeOnly: false }]
 * const [found] = forbiddenImports(layers, [{ path: 'src/policy/price.ts', imports }])
 * if (found?.to !== 'detail') throw new Error('policy may not import detail')
 * ```
 */
export function forbiddenImports(
  layers: readonly Layer[],
  modules: readonly Module[],
  { typeImports = 'bound' }: ImportOptions = {},
): readonly ForbiddenImport[] {
  checkRules(layers)
  const rules = layers.map((layer) => ({ layer, holds: layer.holds.map(globToRegExp) }))
  const layerOf = (name: string): Layer | undefined =>
    rules.find(({ holds }) => holds.some((glob) => glob.test(name)))?.layer
  return modules.flatMap(({ path, imports }) => {
    const from = layerOf(path)
    if (from === undefined) {
      throw new LayerError('module-without-layer', `no layer holds ${path}`)
    }
    return imports.flatMap(({ specifier, isTypeOnly }) => {
      const to = layerOf(resolved(path, specifier))
      const isFree = isTypeOnly && typeImports === 'free'
      if (isFree || to === undefined || to === from || from.may.includes(to.name)) return []
      return [{ path, specifier, from: from.name, to: to.name }]
    })
  })
}

function checkRules(layers: readonly Layer[]): void {
  const byName = new Map(layers.map((layer) => [layer.name, layer]))
  if (byName.size < layers.length) {
    throw new LayerError('duplicate-layer', 'two layers have the same name')
  }
  const done = new Set<string>()
  const visit = (name: string, trail: readonly string[]): void => {
    if (trail.includes(name)) {
      throw new LayerError(
        'layer-cycle',
        `layers may import each other in a cycle: ${[...trail, name].join(' > ')}`,
      )
    }
    const layer = byName.get(name)
    if (layer === undefined) {
      throw new LayerError(
        'unknown-layer',
        `${trail.at(-1)} may import ${name}, but there is no such layer`,
      )
    }
    if (done.has(name)) return
    for (const next of layer.may) if (next !== name) visit(next, [...trail, name])
    done.add(name)
  }
  for (const { name } of layers) visit(name, [])
}

function resolved(path: string, specifier: string): string {
  if (!/^\.\.?(\/|$)/.test(specifier)) return specifier
  const segments = path.split('/').slice(0, -1)
  for (const segment of specifier.split('/')) {
    if (segment === '..') segments.pop()
    else if (segment !== '.') segments.push(segment)
  }
  return segments.join('/')
}

function globToRegExp(glob: string): RegExp {
  const parts = glob.split(/(\*\*|\*)/).map((part) => {
    if (part === '**') return '.*'
    return part === '*' ? '[^/]*' : part.replace(/[.+?^${}()|[\]\\]/g, '\\$&')
  })
  return new RegExp(`^${parts.join('')}$`)
}
