/**
 * Adapter: an existing object or function gets the interface that its caller expects.
 *
 * ```text
 * caller ──▶ the expected names ──adapt──▶ the existing names
 * callback ◀── callbackify, promisify ──▶ promise        pages ── paginate ──▶ for await
 * ```
 *
 * `adapt` renames the methods of an object. The other functions convert between callbacks, promises
 * and pages. Results and errors do not change. Each appears where the new interface has its results
 * and its errors.
 *
 * When not to use it: to add behaviour, use a decorator. In your own code, change the interface
 * itself.
 *
 * Lockstep has the idea in `apps/bench/src/etcd-store.ts` and
 * `apps/bench/src/zookeeper-store.ts`: two different clients get the interface of one store.
 */

type Method = (...parameters: never[]) => unknown

/** For each new name, the name of the method in `T`. */
export type Mapping<T> = Readonly<Record<string, keyof T>>

/** `T` with the new names of a mapping. */
export type AdaptedObject<T, M extends Mapping<T>> = { readonly [K in keyof M]: T[M[K]] }

/**
 * Returns an object with the new names. Each name calls its method on the target.
 *
 * Throws `TypeError` if a name stands for something other than a method.
 *
 * @example
 * ```ts
 * import { adapt } from '@lockstep/patterns/structural/adapter'
 *
 * const store = adapt(new Map<string, number>(), { read: 'get', write: 'set' })
 * store.write('a', 1)
 * if (store.read('a') !== 1) throw new Error('write is set, and read is get')
 * ```
 */
export function adapt<T extends object, const M extends Mapping<T>>(
  target: T,
  mapping: M & { readonly [K in keyof M]: T[M[K]] extends Method ? M[K] : never },
): AdaptedObject<T, M> {
  const entries = Object.entries<keyof T>(mapping).map(([name, key]) => {
    if (typeof target[key] !== 'function') throw new TypeError(`'${String(key)}' is not a method`)
    // Each call looks the method up again, so that a later replacement takes effect.
    return [name, (...args: never[]) => (target[key] as Method).apply(target, args)] as const
  })
  return Object.freeze(Object.fromEntries(entries)) as AdaptedObject<T, M>
}

/** The last parameter of a Node function. It gets an error, or null and the result. */
export type Callback<R> = (error: unknown, result?: R) => void

/**
 * A promise was rejected with null or undefined, which a callback would read as success.
 *
 * @example
 * ```ts
 * import { callbackify, EmptyRejectionError, promisify } from '@lockstep/patterns/structural/adapter'
 *
 * const there = callbackify(() => Promise.reject(undefined))
 * const error: unknown = await promisify(there)().catch((reason: unknown) => reason)
 * if (!(error instanceof EmptyRejectionError)) throw new Error('the rejection became a success')
 * ```
 */
export class EmptyRejectionError extends Error {
  override readonly name = 'EmptyRejectionError'

  constructor(reason: unknown) {
    super('a promise was rejected without a reason', { cause: reason })
  }
}

/**
 * Turns a function with a callback into one that returns a promise.
 *
 * Only the first call of the callback counts. A synchronous throw becomes a rejection.
 *
 * @example
 * ```ts
 * import { type Callback, promisify } from '@lockstep/patterns/structural/adapter'
 *
 * const half = promisify((n: number, done: Callback<number>) =>
 *   n % 2 === 0 ? done(null, n / 2) : done(new RangeError('odd')),
 * )
 * if ((await half(4)) !== 2 || (await half(3).catch(() => 'odd')) !== 'odd')
 *   throw new Error('results and errors come through')
 * ```
 */
export function promisify<P extends readonly unknown[], R>(
  withCallback: (...parameters: [...P, Callback<R>]) => void,
): (...parameters: P) => Promise<R> {
  return (...parameters) =>
    new Promise<R>((resolve, reject) => {
      withCallback(...parameters, (error, result) => {
        if (error === null || error === undefined) resolve(result as R)
        else reject(error)
      })
    })
}

/**
 * Turns a function that returns a promise into one with a callback.
 *
 * The callback runs once, and never before the function has returned. A rejection without a reason
 * becomes an `EmptyRejectionError`, because null means success. An error thrown by the callback is
 * an unhandled rejection.
 *
 * @example
 * ```ts
 * import { callbackify, promisify } from '@lockstep/patterns/structural/adapter'
 *
 * const double = callbackify(async (n: number) => n * 2)
 * if ((await promisify(double)(21)) !== 42) throw new Error('the result is 42')
 * ```
 */
export function callbackify<P extends readonly unknown[], R>(
  promise: (...parameters: P) => Promise<R>,
): (...parameters: [...P, Callback<R>]) => void {
  return (...args) => {
    const done = args.at(-1) as Callback<R>
    const parameters = args.slice(0, -1) as unknown as P
    // oxlint-disable promise/no-callback-in-promise -- this is where the two shapes meet
    void (async () => promise(...parameters))().then(
      (result) => done(null, result),
      (reason: unknown) => done(reason ?? new EmptyRejectionError(reason)),
    )
    // oxlint-enable promise/no-callback-in-promise
  }
}

/** One page of a longer list. The last page has no `next`. */
export interface Page<T, C> {
  readonly items: readonly T[]
  readonly next?: C
}

/**
 * Yields the items of all pages. A page is fetched when its first item is needed.
 *
 * @example
 * ```ts
 * import { type Page, paginate } from '@lockstep/patterns/structural/adapter'
 *
 * const fetch = async (from = 0): Promise<Page<number, number>> =>
 *   from < 4 ? { items: [from, from + 1], next: from + 2 } : { items: [] }
 * const seen: number[] = []
 * for await (const n of paginate(fetch)) seen.push(n)
 * if (seen.join() !== '0,1,2,3') throw new Error('all items come in order')
 * ```
 */
export async function* paginate<T, C>(
  fetch: (cursor?: C) => Promise<Page<T, C>>,
): AsyncGenerator<T, void, undefined> {
  let page = await fetch()
  for (;;) {
    yield* page.items
    if (page.next === undefined) return
    page = await fetch(page.next)
  }
}

/** @alias @deprecated Use `promisify`. */
export const promising: typeof promisify = promisify

/** @alias @deprecated Use `callbackify`. */
export const callingBack: typeof callbackify = callbackify

/** @alias @deprecated Use `paginate`. */
export const paging: typeof paginate = paginate

/** @deprecated Use `AdaptedObject`. */
export type Adapted<T, M extends Mapping<T>> = AdaptedObject<T, M>
