import type { Context } from '../context.ts'

/**
 * A long list for a snapshot on disk. It stays an iterator where the runtime can stream it, and is recovered
 * as an array in any case.
 */
export function snapshotList<Element>(
  { savesIterators }: Pick<Context, 'savesIterators'>,
  elements: Iterable<Element>,
): Iterable<Element> {
  return savesIterators === true && !Array.isArray(elements)
    ? iteratorOf(elements)
    : Array.from(elements)
}

function* iteratorOf<Element>(elements: Iterable<Element>): Generator<Element> {
  yield* elements
}
