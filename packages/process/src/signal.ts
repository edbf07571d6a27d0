import { platform } from './platform.ts'

/** The part of `AbortSignal` that cancels a wait. */
export interface Signal {
  readonly aborted: boolean
  readonly reason?: unknown
  addEventListener(type: 'abort', listener: () => void): void
  removeEventListener(type: 'abort', listener: () => void): void
}

/** Throws the reason of the signal if it was aborted. */
export function throwIfAborted(signal: Signal | undefined): void {
  if (signal?.aborted === true) throw signal.reason
}

/**
 * Waits for a promise that others may await too. Stops waiting when the signal is aborted.
 *
 * @throws the reason of the signal. The work behind the promise continues.
 */
export function orAborted<T>(waited: Promise<T>, signal: Signal | undefined): Promise<T> {
  if (signal === undefined) return waited
  return new Promise((resolve, reject) => {
    const fail = (error: unknown): void => {
      signal.removeEventListener('abort', abort)
      reject(error)
    }
    const abort = (): void => fail(signal.reason)
    if (signal.aborted) abort()
    else signal.addEventListener('abort', abort)
    // This also handles a rejection that comes after the abort.
    Promise.resolve(waited).then((value) => {
      signal.removeEventListener('abort', abort)
      resolve(value)
    }, fail)
  })
}

/** The result of a promise that never rejects, or `undefined` immediately when the signal is aborted. */
export function unlessAborted<Value>(
  promise: Promise<Value>,
  signal: Signal | undefined,
): Promise<Value | undefined> {
  if (signal === undefined) return promise
  if (signal.aborted) return Promise.resolve(undefined)
  return new Promise((resolve) => {
    const listener = (): void => resolve(undefined)
    signal.addEventListener('abort', listener)
    void promise.then((value) => {
      signal.removeEventListener('abort', listener)
      resolve(value)
    })
  })
}

/** The platform's `AbortSignal`, which `fetch` accepts. Code without platform types sees a `Signal`. */
export type AbortSignal = typeof globalThis extends {
  readonly AbortSignal: { readonly prototype: infer Real }
}
  ? Real
  : Signal & { throwIfAborted(): void }

/**
 * Cancels waits, like an `AbortController`, but costs less and takes any number of listeners. Library code
 * waits on the cancellation itself, and hands `signal` to its users.
 */
export class Cancellation implements Signal {
  readonly #listeners = new Set<() => void>()
  #controller: InstanceType<typeof platform.AbortController> | undefined
  #aborted = false
  #reason: unknown

  get reason(): unknown {
    return this.#reason
  }

  get aborted(): boolean {
    return this.#aborted
  }

  /** A real `AbortSignal` that is aborted with this one. It is made when it is first read. */
  get signal(): AbortSignal {
    if (this.#controller === undefined) {
      this.#controller = new platform.AbortController()
      if (this.#aborted) this.#controller.abort(this.#reason)
    }
    return this.#controller.signal as AbortSignal
  }

  addEventListener(_type: 'abort', listener: () => void): void {
    this.#listeners.add(listener)
  }

  removeEventListener(_type: 'abort', listener: () => void): void {
    this.#listeners.delete(listener)
  }

  /** Notifies all listeners, once. Waits that end early reject with the reason. */
  cancel(reason: unknown = 'cancelled'): void {
    if (this.#aborted) return
    this.#aborted = true
    this.#reason = reason
    this.#controller?.abort(reason)
    for (const listener of this.#listeners) listener()
    this.#listeners.clear()
  }
}
