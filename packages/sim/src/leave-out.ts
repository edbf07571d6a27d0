import fc from 'fast-check'

/** Where shrinking resumes: the chunk size and offset. */
interface Cursor {
  readonly size: number
  readonly at: number
}

/** Offers ever shorter lists to `stillFails`. The search continues from each list that still fails. */
export async function leaveOut<Item>(
  all: readonly Item[],
  stillFails: (kept: readonly Item[]) => Promise<boolean>,
): Promise<void> {
  const property = fc.asyncProperty(new LeaveOut(all), async (kept) => !(await stillFails(kept)))
  await fc.check(property, { numRuns: 1, seed: 1 })
}

/**
 * A list that shrinks by leaving out ever smaller pieces: all of it, then halves, quarters, … and at last
 * single items (Zeller and Hildebrandt, 'Simplifying and Isolating Failure-Inducing Input', 2002). After a
 * success the search resumes at the same offset and size.
 */
export class LeaveOut<Item> extends fc.Arbitrary<readonly Item[]> {
  readonly #all: readonly Item[]

  constructor(all: readonly Item[]) {
    super()
    this.#all = all
  }

  override generate(): fc.Value<readonly Item[]> {
    return new fc.Value(this.#all, undefined)
  }

  override canShrinkWithoutContext(value: unknown): value is readonly Item[] {
    return Array.isArray(value)
  }

  override shrink(value: readonly Item[], context: unknown): fc.Stream<fc.Value<readonly Item[]>> {
    const from = context as Cursor | undefined
    return fc.stream(smaller(value, from ?? { size: value.length, at: 0 }))
  }
}

function* smaller<Item>(
  value: readonly Item[],
  from: Cursor,
): IterableIterator<fc.Value<readonly Item[]>> {
  for (let size = from.size; size >= 1; size = Math.floor(size / 2)) {
    for (let at = size === from.size ? from.at : 0; at < value.length; at += size) {
      const left = [...value.slice(0, at), ...value.slice(at + size)]
      const cursor: Cursor = { size, at }
      yield new fc.Value(left, cursor)
    }
  }
}
