/**
 * Composite reuse: reuse an object by holding it, and inherit only for a true subtype.
 *
 * ```text
 * Subclass ──is──▶ Base             compose(a, b) ──holds──▶ a
 *                                                └──holds──▶ b
 * ```
 *
 * `compose` makes one object of several parts without a common base class. Each member belongs to one part,
 * and calls go to that part. If two parts have a member of the same name, the compiler and the run-time check
 * refuse them.
 *
 * `inheritanceReport` shows where code reuses by inheritance: how deep, and where two paths lead to the same
 * base type.
 *
 * When not to use it: if the parts must call back into the whole, write one object or pass a strategy. A
 * subtype that keeps every promise of its base may inherit.
 *
 * Lockstep uses it in `test/principles.test.ts`: in its runtimes and protocols, only errors extend a class of
 * the project. A node holds its log, its progress and its store.
 */
import { view } from './interface-segregation.ts'

/** The clashing names of two parts. `view` selects the right members of a part. */
export interface Clash<Name> {
  readonly clashing: Name
}

type Distinct<Parts extends readonly object[], Seen = never> = Parts extends readonly [
  infer First extends object,
  ...infer Rest extends readonly object[],
]
  ? [
      [keyof First & Seen] extends [never] ? First : Clash<keyof First & Seen>,
      ...Distinct<Rest, Seen | keyof First>,
    ]
  : []

/** All members of all parts, read-only. */
export type ComposedObject<Parts extends readonly object[]> = Parts extends readonly [
  infer First,
  ...infer Rest extends readonly object[],
]
  ? Readonly<Pick<First, keyof First>> & ComposedObject<Rest>
  : unknown

/**
 * Two parts have a member of the same name.
 *
 * @example
 * ```ts
 * import { ClashError, compose } from '@lockstep/patterns/principles/composite-reuse'
 *
 * try {
 *   const parts: object[] = [new Set(), new Map()]
 *   compose(...(parts as [object, object]))
 *   throw new Error('both parts have size')
 * } catch (error) {
 *   if (!(error instanceof ClashError)) throw error
 * }
 * ```
 */
export class ClashError extends TypeError {
  readonly member: PropertyKey

  constructor(member: PropertyKey) {
    super(`two parts have ${String(member)}; select one of them with a view`)
    this.name = 'ClashError'
    this.member = member
  }
}

/**
 * Returns one frozen object with the members of all parts. Each call goes to its part.
 *
 * @throws {ClashError} if two parts have a member of the same name.
 *
 * @example
 * ```ts
 * import { compose } from '@lockstep/patterns/principles/composite-reuse'
 *
 * class Engine { #on = false; start() { this.#on = true } get isOn() { return this.#on } }
 * class Radio { play(song: string) { return `playing ${song}` } }
 * const car = compose(new Engine(), new Radio())
 * car.start()
 * if (!car.isOn || car.play('so what') !== 'playing so what')
 *   throw new Error('each part does its work')
 * ```
 */
export function compose<const Parts extends readonly object[]>(
  ...parts: Parts & Distinct<Parts>
): ComposedObject<Parts> {
  const composed = {}
  for (const part of parts) {
    const members = membersOf(part)
    for (const member of members) if (Object.hasOwn(composed, member)) throw new ClashError(member)
    Object.defineProperties(composed, Object.getOwnPropertyDescriptors(view(part, members)))
  }
  return Object.freeze(composed) as ComposedObject<Parts>
}

function membersOf<Part extends object>(part: Part): (keyof Part)[] {
  const members = new Set<PropertyKey>()
  for (let at = part; at !== null && at !== Object.prototype; at = Object.getPrototypeOf(at)) {
    for (const member of Reflect.ownKeys(at)) if (member !== 'constructor') members.add(member)
  }
  return [...members] as (keyof Part)[]
}

/**
 * A class or an interface with its direct base types. A base type without a declaration counts as a
 * root.
 */
export interface TypeDeclaration {
  readonly name: string
  readonly extends: readonly string[]
}

/** How much a set of types reuses by inheritance. */
export interface InheritanceReport {
  /** For each type, the number of steps to its farthest root. A root has 0. */
  readonly depths: ReadonlyMap<string, number>
  /** Types that reach an ancestor through two of their parents, with the nearest such ancestors. */
  readonly diamonds: readonly { readonly name: string; readonly ancestors: readonly string[] }[]
}

/**
 * Reports depths and diamonds of a hierarchy.
 *
 * @throws {RangeError} if a type extends itself, directly or through others.
 *
 * @example
 * ```ts
 * import { inheritanceReport } from '@lockstep/patterns/principles/composite-reuse'
 *
 * const { depths, diamonds } = inheritanceReport([
 *   { name: 'Left', extends: ['Top'] },
 *   { name: 'Right', extends: ['Top'] },
 *   { name: 'Bottom', extends: ['Left', 'Right'] },
 * ])
 * if (depths.get('Bottom') !== 2 || diamonds[0]?.ancestors[0] !== 'Top')
 *   throw new Error('Bottom reaches Top in two ways')
 * ```
 */
export function inheritanceReport(types: readonly TypeDeclaration[]): InheritanceReport {
  const parents = new Map(types.map((type) => [type.name, [...new Set(type.extends)]]))
  const depths = new Map<string, number>()
  const lineages = new Map<string, ReadonlySet<string>>()
  /** The type and all its ancestors. */
  const lineageOf = (name: string, trail: readonly string[]): ReadonlySet<string> => {
    if (trail.includes(name))
      throw new RangeError(`types extend each other in a cycle: ${[...trail, name].join(' > ')}`)
    const known = lineages.get(name)
    if (known !== undefined) return known
    const bases = parents.get(name) ?? []
    const lineage = new Set([
      name,
      ...bases.flatMap((next) => [...lineageOf(next, [...trail, name])]),
    ])
    depths.set(name, Math.max(0, ...bases.map((next) => 1 + (depths.get(next) ?? 0))))
    lineages.set(name, lineage)
    return lineage
  }
  const diamonds = [...parents].flatMap(([name, bases]) => {
    const inherited = [...lineageOf(name, [])].filter((one) => one !== name)
    const shared = inherited.filter(
      (one) => bases.filter((parent) => lineageOf(parent, []).has(one)).length > 1,
    )
    const ancestors = shared.filter(
      (one) => !shared.some((other) => other !== one && lineageOf(other, []).has(one)),
    )
    return ancestors.length === 0 ? [] : [{ name, ancestors }]
  })
  return {
    depths: new Map([...parents.keys()].map((name) => [name, depths.get(name) ?? 0])),
    diamonds,
  }
}

/** @deprecated Use `ComposedObject`. */
export type Composed<Parts extends readonly object[]> = ComposedObject<Parts>

/** @deprecated Use `TypeDeclaration`. */
export type Heir = TypeDeclaration
