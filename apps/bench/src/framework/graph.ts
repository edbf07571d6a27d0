/** A tree of seven objects, for containers to wire. */

interface Part {
  count(): number
}

class Leaf implements Part {
  count(): number {
    return 1
  }
}

class Pair implements Part {
  readonly #parts: readonly [Part, Part]

  constructor(one: Part, other: Part) {
    this.#parts = [one, other]
  }

  count(): number {
    return 1 + this.#parts[0].count() + this.#parts[1].count()
  }
}

class LeafA extends Leaf {}
class LeafB extends Leaf {}
class LeafC extends Leaf {}
class LeafD extends Leaf {}
class PairA extends Pair {}
class PairB extends Pair {}

class Top extends Pair {}

/** A class whose constructor takes parts. */
export type PartClass = new (...parts: unknown[]) => Part

const [pairA, pairB] = [PairA as PartClass, PairB as PartClass]

/** The class of the root object. */
export const top: PartClass = Top as PartClass

/** Every class with its constructor dependencies, in topological order. */
export const graph: ReadonlyMap<PartClass, readonly PartClass[]> = new Map<
  PartClass,
  readonly PartClass[]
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
export function chainOf(length: number): ReadonlyMap<PartClass, readonly PartClass[]> {
  const classes: PartClass[] = [LeafA]
  const dependencies = new Map<PartClass, readonly PartClass[]>([[LeafA, []]])
  while (classes.length < length) {
    const number = classes.length
    const next = {
      // The name matters: some containers identify a class by it.
      [`Link${number}`]: class implements Part {
        readonly #before: Part

        constructor(before: Part) {
          this.#before = before
        }

        count(): number {
          return this.#before.count() + 1
        }
      },
    }[`Link${number}`] as PartClass
    dependencies.set(next, [classes[(number - 1) >> 1] as PartClass])
    classes.push(next)
  }
  return dependencies
}
