/**
 * Iterator: a reader gets one element after the other and does not see where they come from.
 *
 * ```text
 * for … of ◀── take ◀── map ◀── filter ◀── source        one element at a time, on demand
 * ```
 *
 * A `Sequence` is a pipeline over anything iterable. The pipeline does nothing until it is iterated. It pulls
 * no more elements than it needs. If the consumer stops early, the pipeline closes its source.
 *
 * When not to use it: the methods of small arrays are clearer and faster. For elements that take time, see
 * `AsyncSequence`.
 *
 * Lockstep has the idea in `packages/sim/src/leave-out.ts`: the search for a smaller scenario makes the next
 * candidate only when it needs one.
 */
import { checkBound } from '../bound.ts'

/**
 * A lazy sequence. Each pass over the sequence begins a new pass over its source.
 *
 * @example
 * ```ts
 * import { Sequence } from '@lockstep/patterns/behavioral/iterator'
 *
 * const squares = Sequence.iterate(1, (n) => n + 1).map((n) => n * n)
 * const odd = squares.filter((n) => n % 2 === 1).take(3)
 * if ([...odd].join() !== '1,9,25') throw new Error([...odd].join())
 * ```
 */
export class Sequence<T> implements Iterable<T> {
  readonly #source: () => Iterator<T>

  private constructor(source: () => Iterator<T>) {
    this.#source = source
  }

  /** Makes a sequence of the elements of `source`. */
  static from<T>(source: Iterable<T>): Sequence<T> {
    return new Sequence(() => source[Symbol.iterator]())
  }

  /** An endless sequence: `first`, `next(first)`, `next(next(first))` and so on. */
  static iterate<T>(first: T, next: (element: T) => T): Sequence<T> {
    return new Sequence(function* () {
      for (let element = first; ; element = next(element)) yield element
    })
  }

  [Symbol.iterator](): Iterator<T> {
    return this.#source()
  }

  map<R>(transform: (element: T) => R): Sequence<R> {
    return this.#pipe(function* (elements) {
      for (const element of elements) yield transform(element)
    })
  }

  filter(predicate: (element: T) => boolean): Sequence<T> {
    return this.#pipe(function* (elements) {
      for (const element of elements) if (predicate(element)) yield element
    })
  }

  flatMap<R>(transform: (element: T) => Iterable<R>): Sequence<R> {
    return this.#pipe(function* (elements) {
      for (const element of elements) yield* transform(element)
    })
  }

  /** Ends after `count` elements, without pulling another. */
  take(count: number): Sequence<T> {
    checkBound('count', count, 0)
    return this.#pipe(function* (elements) {
      let remaining = count
      if (remaining <= 0) return
      for (const element of elements) {
        yield element
        remaining -= 1
        if (remaining <= 0) return
      }
    })
  }

  /** Ends before the first element that fails the predicate. */
  takeWhile(predicate: (element: T) => boolean): Sequence<T> {
    return this.#pipe(function* (elements) {
      for (const element of elements) {
        if (!predicate(element)) return
        yield element
      }
    })
  }

  /** Skips the first `count` elements. */
  drop(count: number): Sequence<T> {
    checkBound('count', count, 0)
    return this.#pipe(function* (elements) {
      let remaining = count
      for (const element of elements) {
        if (remaining > 0) remaining -= 1
        else yield element
      }
    })
  }

  /**
   * Groups the elements into arrays of `size`; the last array may be shorter.
   *
   * @throws {RangeError} if `size` is not a positive integer.
   */
  chunk(size: number): Sequence<readonly T[]> {
    checkBound('size', size, 1)
    return this.#pipe(function* (elements) {
      let chunk: T[] = []
      for (const element of elements) {
        chunk.push(element)
        if (chunk.length < size) continue
        yield chunk
        chunk = []
      }
      if (chunk.length > 0) yield chunk
    })
  }

  #pipe<R>(step: (elements: Iterable<T>) => Iterator<R>): Sequence<R> {
    return new Sequence(() => step(this))
  }
}
