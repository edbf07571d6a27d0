/**
 * Adapter, for events: a source that pushes events becomes an iterator that a reader pulls from, and back.
 *
 * ```text
 *   source ──next, failed, ended──▶ buffer ──▶ for await      toIterable
 *   elements ──for await──▶ next, failed, ended ──▶ listener  toSource
 * ```
 *
 * A source decides when it calls, and a reader decides when it reads. So a bounded buffer lies between them.
 * If the source overflows the buffer, the reader gets an error. Elements, their order, the error and the end
 * do not change. `stop` is called exactly once, however the reading ends.
 *
 * When not to use it: if the source can wait for its reader, write it as an iterator from the start.
 *
 * Lockstep has the idea in `packages/cluster/src/signals.ts`: a signal of the operating system becomes a
 * promise.
 */
import { checkBound } from '../bound.ts'

/**
 * The functions that a source calls: `next` any number of times, then `failed` or `ended` at most
 * once.
 */
export interface SourceListener<T> {
  readonly next: (element: T) => void
  readonly failed: (error: unknown) => void
  readonly ended: () => void
}

/**
 * Starts to call the listener, and returns a function that stops it. It may call before it returns.
 */
export type Source<T> = (listener: SourceListener<T>) => () => void

/**
 * The reader was too slow, and the buffer is full.
 *
 * @example
 * ```ts
 * import { BufferOverrun, toIterable } from '@lockstep/patterns/structural/event-adapter'
 *
 * const eager = toIterable<number>(({ next }) => ([1, 2, 3].forEach(next), () => {}), { bufferMax: 2 })
 * const reader = eager[Symbol.asyncIterator]()
 * const read = [await reader.next(), await reader.next()].map(({ value }) => value as number)
 * const error: unknown = await reader.next().catch((reason: unknown) => reason)
 * if (read.join() !== '1,2' || !(error instanceof BufferOverrun))
 *   throw new Error('the buffer holds two elements')
 * ```
 */
export class BufferOverrun extends Error {
  override readonly name = 'BufferOverrun'

  constructor(bufferMax: number) {
    super(`the reader fell more than ${bufferMax} elements behind; read faster, or raise bufferMax`)
  }
}

type Outcome = { readonly error: unknown } | 'ended'

interface Reader<T> {
  readonly resolve: (result: IteratorResult<T, undefined>) => void
  readonly reject: (error: unknown) => void
}

/** One pass over a source. It starts the source at the first `next`. */
class SourceIterator<T> implements AsyncIterator<T, undefined> {
  readonly #source: Source<T>
  readonly #bufferMax: number
  readonly #buffer: T[] = []
  /** Readers that wait for an element. While there are any, the buffer is empty. */
  readonly #readers: Reader<T>[] = []
  #outcome: Outcome | undefined
  #stop: (() => void) | undefined
  #isStarted = false

  constructor(source: Source<T>, bufferMax: number) {
    this.#source = source
    this.#bufferMax = bufferMax
  }

  next(): Promise<IteratorResult<T, undefined>> {
    this.#begin()
    if (this.#buffer.length > 0) {
      return Promise.resolve({ done: false, value: this.#buffer.shift() as T })
    }
    const outcome = this.#outcome
    if (outcome === undefined) {
      return new Promise((resolve, reject) => this.#readers.push({ resolve, reject }))
    }
    this.#outcome = 'ended'
    if (outcome !== 'ended') return Promise.reject(outcome.error)
    return Promise.resolve({ done: true, value: undefined })
  }

  /** Also ends the readers that wait in `next`. A generator would let them wait for ever. */
  return(): Promise<IteratorResult<T, undefined>> {
    this.#isStarted = true
    this.#buffer.length = 0
    this.#close('ended')
    return Promise.resolve({ done: true, value: undefined })
  }

  #begin(): void {
    if (this.#isStarted) return
    this.#isStarted = true
    this.#stop = this.#source({
      next: (element) => this.#push(element),
      failed: (error) => this.#close({ error }),
      ended: () => this.#close('ended'),
    })
    // The source ended before it returned its `stop` function.
    if (this.#outcome !== undefined) this.#stopSource()
  }

  #push(element: T): void {
    if (this.#outcome !== undefined) return
    const reader = this.#readers.shift()
    if (reader !== undefined) reader.resolve({ done: false, value: element })
    else if (this.#buffer.length < this.#bufferMax) this.#buffer.push(element)
    else this.#close({ error: new BufferOverrun(this.#bufferMax) })
  }

  #close(outcome: Outcome): void {
    if (this.#outcome !== undefined) return
    this.#outcome = outcome
    for (const [at, { resolve, reject }] of this.#readers.entries()) {
      if (at === 0 && outcome !== 'ended') {
        this.#outcome = 'ended'
        reject(outcome.error)
      } else resolve({ done: true, value: undefined })
    }
    this.#readers.length = 0
    this.#stopSource()
  }

  #stopSource(): void {
    const stop = this.#stop
    this.#stop = undefined
    stop?.()
  }
}

/**
 * Turns a source into an iterable. Each pass starts the source again.
 *
 * Up to `bufferMax` elements wait for the reader. Leaving the loop stops the source. The loop first
 * yields all elements, and then throws the error of the source, or `BufferOverrun`.
 *
 * @example
 * ```ts
 * import { toIterable } from '@lockstep/patterns/structural/event-adapter'
 *
 * let stopped = 0
 * const ticks = toIterable<number>(
 *   ({ next, ended }) => {
 *     next(1)
 *     next(2)
 *     ended()
 *     return () => (stopped += 1)
 *   },
 *   { bufferMax: 8 },
 * )
 * const seen: number[] = []
 * for await (const tick of ticks) seen.push(tick)
 * if (seen.join() !== '1,2' || stopped !== 1) throw new Error('two elements, one stop')
 * ```
 */
export function toIterable<T>(
  source: Source<T>,
  { bufferMax }: { readonly bufferMax: number },
): AsyncIterable<T> {
  checkBound('bufferMax', bufferMax, 0)
  return { [Symbol.asyncIterator]: () => new SourceIterator(source, bufferMax) }
}

/**
 * Turns an iterable into a source, which reads one element after the other.
 *
 * `stop` closes the iterator, and the listener is not called again. If `next` throws, the source also closes
 * the iterator, and calls `failed` with the error. Errors of `failed` and `ended` are unhandled rejections.
 *
 * @example
 * ```ts
 * import { toSource, toIterable } from '@lockstep/patterns/structural/event-adapter'
 *
 * async function* letters() {
 *   yield 'a'
 *   yield 'b'
 * }
 * const seen: string[] = []
 * for await (const each of toIterable(toSource(letters()), { bufferMax: 8 })) seen.push(each)
 * if (seen.join() !== 'a,b') throw new Error('all elements come back')
 * ```
 */
export function toSource<T>(elements: AsyncIterable<T>): Source<T> {
  return (listener) => {
    const iterator = elements[Symbol.asyncIterator]()
    const subscription = { isClosed: false }
    const end = (notify: () => void): void => {
      if (subscription.isClosed) return
      subscription.isClosed = true
      notify()
    }
    const read = async (): Promise<void> => {
      for (let next = await iterator.next(); !subscription.isClosed; next = await iterator.next()) {
        if (next.done === true) return
        try {
          listener.next(next.value)
        } catch (error) {
          await iterator.return?.()
          throw error
        }
      }
    }
    void read().then(
      () => end(() => listener.ended()),
      (error: unknown) => end(() => listener.failed(error)),
    )
    // After `stop` the listener is not called again, even if closing fails.
    const close = async (): Promise<unknown> => iterator.return?.()
    return () => end(() => void close().catch(() => undefined))
  }
}

/** @alias @deprecated Use `toIterable`. */
export const iterating: typeof toIterable = toIterable

/** @alias @deprecated Use `toSource`. */
export const announcing: typeof toSource = toSource

/** @deprecated Use `SourceListener`. */
export type Hearing<T> = SourceListener<T>
