import type { Context } from '../context.ts'

/** A long list for a snapshot: an iterator if the runtime can stream it. It is always recovered as an array. */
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
