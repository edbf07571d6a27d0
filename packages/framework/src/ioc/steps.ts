/**
 * A coroutine that yields whatever it must wait for.
 *
 * One that never waits completes synchronously, so most beans need no turn of the event loop.
 */
export type Steps<T> = Generator<PromiseLike<unknown> | SyncDeferred, T, unknown>

/** The continuations of a wait. */
interface Listener {
  readonly onValue: (value: unknown) => void
  readonly onError: (error: unknown) => void
}

/**
 * A deferred result that, unlike a promise, notifies its listener synchronously.
 *
 * So beans that wait for each other can be finished within one call.
 */
export class SyncDeferred {
  #outcome: { readonly value: unknown } | { readonly error: unknown } | undefined
  #listener: Listener | undefined

  resolve(value: unknown): void {
    this.#outcome = { value }
    this.#listener?.onValue(value)
  }

  reject(error: unknown): void {
    this.#outcome = { error }
    this.#listener?.onError(error)
  }

  /** Sets the only listener, and calls it immediately if the result is already known. */
  subscribe(listener: Listener): void {
    this.#listener = listener
    if (this.#outcome === undefined) return
    if ('value' in this.#outcome) listener.onValue(this.#outcome.value)
    else listener.onError(this.#outcome.error)
  }

  /** @deprecated Use `subscribe`. */
  tell(listener: Listener): void {
    this.subscribe(listener)
  }
}

/** Turns a `SyncDeferred` into a promise, for callers who await it. Other values stay as they are. */
export function awaitable(value: unknown): unknown {
  if (!(value instanceof SyncDeferred)) return value
  return new Promise((onValue, onError) => value.subscribe({ onValue, onError }))
}

/** Whether `await` would wait for this value. */
export function isThenable(value: unknown): value is PromiseLike<unknown> {
  const isObject = (typeof value === 'object' && value !== null) || typeof value === 'function'
  return isObject && Reflect.has(value, 'then') && typeof Reflect.get(value, 'then') === 'function'
}

/** Waits for a value if it is a promise. */
export function* awaitIfThenable(value: unknown): Steps<unknown> {
  return isThenable(value) ? yield value : value
}

/** Receives the result of a coroutine. */
interface Driver extends Listener {
  /** Wraps each resumption of the coroutine. */
  readonly enter: <R>(resume: () => R) => R
}

type Step = ReturnType<Steps<unknown>['next']>

/** The call stack fits a few hundred nested creations. Deeper ones continue in a microtask. */
const depthMax = 250
let depth = 0

/** Runs a coroutine, beginning with `resume`, until it waits or completes. */
export function drive(
  steps: Steps<unknown>,
  driver: Driver,
  resume = (): Step => steps.next(),
): void {
  if (depth === depthMax) return void Promise.resolve().then(() => drive(steps, driver, resume))
  depth++
  try {
    advance(steps, driver, resume)
  } finally {
    depth--
  }
}

function advance(steps: Steps<unknown>, driver: Driver, resume: () => Step): void {
  let step: Step
  try {
    step = driver.enter(resume)
  } catch (error) {
    return driver.onError(error)
  }
  if (step.done === true) return driver.onValue(step.value)
  const onValue = (value: unknown): void => drive(steps, driver, () => steps.next(value))
  const onError = (error: unknown): void => drive(steps, driver, () => steps.throw(error))
  if (step.value instanceof SyncDeferred) step.value.subscribe({ onValue, onError })
  else void Promise.resolve(step.value).then(onValue, onError)
}
