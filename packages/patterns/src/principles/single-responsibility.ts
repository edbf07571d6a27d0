/**
 * Single responsibility: a class has one reason to change.
 *
 * ```text
 * add, list ──▶ #names        two clusters that share no field: two classes in one
 * count, total ──▶ #sum
 * ```
 *
 * A program cannot count reasons, but it can measure cohesion. `cohesionOf` joins methods that use the same
 * field or call each other (LCOM4, Hitz and Montazeri 1995). Clusters that share nothing could be separate
 * classes. Each can move out without a change to the others.
 *
 * When not to use it: as a proof. One shared field can join two responsibilities into one cluster. Records,
 * adapters and fakes follow an interface, so their methods need not share anything.
 *
 * Lockstep uses it in `test/principles.test.ts`: no class in its runtimes and protocols has two clusters of
 * several methods.
 */

/** A method and the members of its own object that it uses. */
export interface Method {
  readonly name: string
  /** Names of fields, accessors and methods. A name without a method counts as a field. */
  readonly uses: readonly string[]
}

/** The clusters of a class. */
export interface Cohesion {
  /**
   * Names of methods, each cluster in the order of the class. More than one cluster is a finding.
   */
  readonly clusters: readonly (readonly string[])[]
  /** Methods that use no member and that no other method uses. They could be functions. */
  readonly stateless: readonly string[]
}

/**
 * Finds the clusters of a class. Ignores the constructor, because it uses all fields.
 *
 * O(n log n) in the number of uses, by union-find with path halving.
 *
 * @example
 * ```ts
 * import { cohesionOf } from '@lockstep/patterns/principles/single-responsibility'
 *
 * const { clusters } = cohesionOf([
 *   { name: 'add', uses: ['items'] },
 *   { name: 'total', uses: ['items'] },
 *   { name: 'print', uses: ['printer'] },
 * ])
 * if (clusters.length !== 2) throw new Error('items and printer are two clusters')
 * ```
 */
export function cohesionOf(methods: readonly Method[]): Cohesion {
  const parents = new Map<string, string>()
  const rootOf = (name: string): string => {
    let at = name
    for (;;) {
      const next = parents.get(at) ?? at
      if (next === at) return at
      const afterNext = parents.get(next) ?? next
      parents.set(at, afterNext)
      at = afterNext
    }
  }
  const counted = methods.filter(({ name }) => name !== 'constructor')
  const touched = new Set<string>()
  for (const { name, uses } of counted) {
    for (const used of uses) {
      if (used === name) continue
      touched.add(name).add(used)
      parents.set(rootOf(used), rootOf(name))
    }
  }
  const clusters = new Map<string, string[]>()
  for (const name of new Set(counted.map((method) => method.name))) {
    if (!touched.has(name)) continue
    const root = rootOf(name)
    clusters.set(root, [...(clusters.get(root) ?? []), name])
  }
  const stateless = counted.map(({ name }) => name).filter((name) => !touched.has(name))
  return { clusters: [...clusters.values()], stateless }
}
