/**
 * Iterator, asynchronous: a lazy sequence whose elements arrive over time, with a bound on the work in
 * flight.
 *
 * ```text
 * source ──▶ a, b, c ──▶ mapConcurrent(work, 2): a and b at work, c waits ──▶ a, b, c in order
 * ```
 *
 * `mapConcurrent` does more than a plain loop can. It works on several elements at once, but never on more
 * than `concurrency`. Its results keep the order of the source.
 *
 * A consumer may stop early, or an element may fail. Then the sequence closes the source and waits for the
 * work in flight. The consumer gets the first failure at the position of the failed element.
 *
 * The source may have no element at that moment, for example because no event comes. It is closed
 * immediately, and the sequence does not wait for its next element.
 *
 * When not to use it: for a few elements that are all there, `Promise.all` is enough. For events that must
 * not wait for a reader, use a bus (see observer).
 *
 * Lockstep has the idea in `apps/cli/src/swarm-pool.ts`: workers run blocks of seeds side by side, and the
 * pool joins their reports in order.
 */

import { checkBound } from '../bound.ts'

/**
 * A lazy asynchronous sequence.
 *
 * @example
 * ```ts
 * import { AsyncSequence } from '@lockstep/patterns/behavioral/async-iterator'
 *
 * const fetched = AsyncSequence.from(['a', 'b', 'c', 'd'])
 *   .mapConcurrent(async (name) => name.toUpperCase(), 2)
 *   .take(3)
 * const names = await fetched.toArray()
 * if (names.join() !== 'A,B,C') throw new Error(names.join())
 * ```
 */
export class AsyncSequence<T> implements AsyncIterable<T> {
  readonly #source: () => AsyncIterator<T>

  private constructor(source: () => AsyncIterator<T>) {
    this.#source = source
  }

  /** Makes a sequence of the elements of `source`. */
  static from<T>(source: AsyncIterable<T> | Iterable<T>): AsyncSequence<T> {
    if (Symbol.asyncIterator in source)
      return new AsyncSequence(() => source[Symbol.asyncIterator]())
    return new AsyncSequence(() => new AsyncFromSyncIterator(source[Symbol.iterator]()))
  }

  [Symbol.asyncIterator](): AsyncIterator<T> {
    return this.#source()
  }

  /** Maps the elements one at a time. */
  map<R>(transform: (element: T) => R | Promise<R>): AsyncSequence<R> {
    return this.#pipe(async function* (elements) {
      for await (const element of elements) yield await transform(element)
    })
  }

  filter(predicate: (element: T) => boolean | Promise<boolean>): AsyncSequence<T> {
    return this.#pipe(async function* (elements) {
      for await (const element of elements) if (await predicate(element)) yield element
    })
  }

  /**
   * Ends after `count` elements, without pulling another.
   *
   * @throws {RangeError} if `count` is not a non-negative integer.
   */
  take(count: number): AsyncSequence<T> {
    checkBound('count', count, 0)
    return this.#pipe(async function* (elements) {
      let remaining = count
      if (remaining <= 0) return
      for await (const element of elements) {
        yield element
        remaining -= 1
        if (remaining <= 0) return
      }
    })
  }

  /**
   * Maps up to `concurrency` elements concurrently, and keeps their order.
   *
   * At most `concurrency` elements are pulled ahead of the consumer. With `Infinity` the source is pulled as
   * fast as it yields elements.
   *
   * @throws {RangeError} if `concurrency` is not a positive integer.
   */
  mapConcurrent<R>(
    transform: (element: T) => R | Promise<R>,
    concurrency: number,
  ): AsyncSequence<R> {
    checkBound('concurrency', concurrency, 1)
    return this.#pipe((elements) => mapInOrder(elements, transform, concurrency))
  }

  async toArray(): Promise<T[]> {
    const all: T[] = []
    for await (const element of this) all.push(element)
    return all
  }

  #pipe<R>(
    step: (elements: ClosableIterator<T>) => AsyncGenerator<R, void, undefined>,
  ): AsyncSequence<R> {
    return new AsyncSequence(() => {
      const elements = new ClosableIterator(this)
      const results = step(elements)
      return {
        next: () => results.next(),
        // A generator that awaits its source handles `return` only afterwards. Closing the source first ends
        // that wait.
        return: async () => {
          await elements.return()
          return results.return()
        },
      }
    })
  }
}

/**
 * Gives a synchronous iterator the asynchronous interface, and awaits promises among its elements.
 */
class AsyncFromSyncIterator<T> implements AsyncIterator<T> {
  readonly #source: Iterator<T>

  constructor(source: Iterator<T>) {
    this.#source = source
  }

  async next(): Promise<IteratorResult<T>> {
    const next = this.#source.next()
    if (next.done === true) return { done: true, value: undefined }
    try {
      return { done: false, value: await next.value }
    } catch (error) {
      // The source itself has not failed, so it is still open. The element's error takes precedence over one
      // from closing.
      await this.return().catch(() => undefined)
      throw error
    }
  }

  async return(): Promise<IteratorResult<T>> {
    this.#source.return?.()
    return { done: true, value: undefined }
  }
}

const finished = { done: true, value: undefined } as const

/** One pass over a source. It can be closed while a `next` is pending. */
class ClosableIterator<T> implements AsyncIterableIterator<T, undefined> {
  readonly #elements: AsyncIterable<T>
  #source: AsyncIterator<T> | undefined
  #isDone = false
  /** Ends the wait for the next element. */
  #cancelWait: (() => void) | undefined

  constructor(elements: AsyncIterable<T>) {
    this.#elements = elements
  }

  [Symbol.asyncIterator](): this {
    return this
  }

  next(): Promise<IteratorResult<T, undefined>> {
    if (this.#isDone) return Promise.resolve(finished)
    this.#source ??= this.#elements[Symbol.asyncIterator]()
    const pending = this.#source.next()
    return new Promise((resolve, reject) => {
      this.#cancelWait = () => resolve(finished)
      pending.then(
        (next) => {
          this.#cancelWait = undefined
          this.#isDone ||= next.done === true
          resolve(next.done === true ? finished : next)
        },
        (error: unknown) => {
          this.#cancelWait = undefined
          this.#isDone = true
          reject(error)
        },
      )
    })
  }

  /** Closes the source once. Waits for that only if the source is not busy with an element. */
  async return(): Promise<IteratorResult<T, undefined>> {
    if (this.#isDone) return finished
    this.#isDone = true
    const closing = this.#source?.return?.()
    if (this.#cancelWait === undefined) await closing
    else {
      this.#cancelWait()
      // The consumer is gone, so an error from closing has no recipient.
      closing?.catch(() => undefined)
    }
    return finished
  }
}

async function* mapInOrder<T, R>(
  source: ClosableIterator<T>,
  transform: (element: T) => R | Promise<R>,
  concurrency: number,
): AsyncGenerator<R, void, undefined> {
  const inFlight: Promise<{ readonly result: R } | undefined>[] = []
  const pulls = { isWaiting: false, isDone: false }
  /** Pulls one element after the other, up to the bound. */
  const pull = (): void => {
    if (pulls.isWaiting || pulls.isDone || inFlight.length >= concurrency) return
    pulls.isWaiting = true
    const work = begin(source.next())
    // The consumer gets a failure when its turn comes. Until then the rejection must not count as unhandled.
    work.catch(() => undefined)
    inFlight.push(work)
  }
  const begin = async (
    pending: Promise<IteratorResult<T, undefined>>,
  ): Promise<{ readonly result: R } | undefined> => {
    const next = await pending.catch((error: unknown) => {
      pulls.isDone = true
      throw error
    })
    pulls.isWaiting = false
    pulls.isDone ||= next.done === true
    if (next.done === true) return undefined
    pull()
    return { result: await transform(next.value) }
  }
  try {
    for (;;) {
      pull()
      const first = await inFlight[0]
      if (first === undefined) return
      void inFlight.shift()
      yield first.result
    }
  } finally {
    pulls.isDone = true
    const closing = source.return()
    await Promise.allSettled([closing, ...inFlight])
    await closing
  }
}
