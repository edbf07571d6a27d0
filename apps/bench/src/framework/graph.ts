/** A tree of seven objects, for containers to wire. */

interface Service {
  count(): number
}

class Leaf implements Service {
  count(): number {
    return 1
  }
}

class Pair implements Service {
  readonly #children: readonly [Service, Service]

  constructor(one: Service, other: Service) {
    this.#children = [one, other]
  }

  count(): number {
    return 1 + this.#children[0].count() + this.#children[1].count()
  }
}

class LeafA extends Leaf {}
class LeafB extends Leaf {}
class LeafC extends Leaf {}
class LeafD extends Leaf {}
class PairA extends Pair {}
class PairB extends Pair {}

class Top extends Pair {}

/** A class whose constructor takes its dependencies. */
export type ServiceClass = new (...children: unknown[]) => Service

const [pairA, pairB] = [PairA as ServiceClass, PairB as ServiceClass]

/** The class of the root object. */
export const top: ServiceClass = Top as ServiceClass

/** Every class with its constructor dependencies, in topological order. */
export const graph: ReadonlyMap<ServiceClass, readonly ServiceClass[]> = new Map<
  ServiceClass,
  readonly ServiceClass[]
>([
  [LeafA, []],
  [LeafB, []],
  [LeafC, []],
  [LeafD, []],
  [pairA, [LeafA, LeafB]],
  [pairB, [LeafC, LeafD]],
  [top, [pairA, pairB]],
])

/** Creates `length` classes. Each depends on an earlier one, and adds one to its count. */
export function chainOf(length: number): ReadonlyMap<ServiceClass, readonly ServiceClass[]> {
  const classes: ServiceClass[] = [LeafA]
  const dependencies = new Map<ServiceClass, readonly ServiceClass[]>([[LeafA, []]])
  while (classes.length < length) {
    const number = classes.length
    const next = {
      // The name matters: some containers identify a class by it.
      [`Link${number}`]: class implements Service {
        readonly #before: Service

        constructor(before: Service) {
          this.#before = before
        }

        count(): number {
          return this.#before.count() + 1
        }
      },
    }[`Link${number}`] as ServiceClass
    dependencies.set(next, [classes[(number - 1) >> 1] as ServiceClass])
    classes.push(next)
  }
  return dependencies
}
