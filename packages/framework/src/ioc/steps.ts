/**
 * Work that waits only where it must. It yields what it waits for.
 *
 * Work that never waits is done within one call, so most beans need no turn of the event loop.
 */
export type Steps<T> = Generator<PromiseLike<unknown> | Ending, T, unknown>

/** Goes on with the work after a wait. */
interface Listener {
  readonly onValue: (value: unknown) => void
  readonly onError: (error: unknown) => void
}

/**
 * The end of some work. A listener hears of it at once, and not in a later turn as with a promise.
 *
 * So beans that wait for each other can be finished within one synchronous call.
 */
export class Ending {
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

  /** Tells the one listener of the end, which may have been already. */
  tell(listener: Listener): void {
    this.#listener = listener
    if (this.#outcome === undefined) return
    if ('value' in this.#outcome) listener.onValue(this.#outcome.value)
    else listener.onError(this.#outcome.error)
  }
}

/** Turns an `Ending` into a promise, for callers who await it. Other values stay as they are. */
export function awaitable(value: unknown): unknown {
  if (!(value instanceof Ending)) return value
  return new Promise((onValue, onError) => value.tell({ onValue, onError }))
}

/** Whether `await` would wait for this value. */
export function isThenable(value: unknown): value is PromiseLike<unknown> {
  const mayHave = (typeof value === 'object' && value !== null) || typeof value === 'function'
  return mayHave && Reflect.has(value, 'then') && typeof Reflect.get(value, 'then') === 'function'
}

/** Waits for a value if it is a promise. */
export function* ready(value: unknown): Steps<unknown> {
  return isThenable(value) ? yield value : value
}

/** Hears of the end of steps. */
interface Driver extends Listener {
  /** Runs each part between two waits. */
  readonly enter: <R>(part: () => R) => R
}

type Step = ReturnType<Steps<unknown>['next']>

/** The call stack holds some hundred beans that ask for each other. Deeper work goes on in a microtask. */
const depthMax = 250
let depth = 0

/** Runs steps, beginning with `part`. Returns when they wait, or when they are done. */
export function drive(
  steps: Steps<unknown>,
  driver: Driver,
  part = (): Step => steps.next(),
): void {
  if (depth === depthMax) return void Promise.resolve().then(() => drive(steps, driver, part))
  depth++
  try {
    advance(steps, driver, part)
  } finally {
    depth--
  }
}

function advance(steps: Steps<unknown>, driver: Driver, part: () => Step): void {
  let step: Step
  try {
    step = driver.enter(part)
  } catch (error) {
    return driver.onError(error)
  }
  if (step.done === true) return driver.onValue(step.value)
  const onValue = (found: unknown): void => drive(steps, driver, () => steps.next(found))
  const onError = (error: unknown): void => drive(steps, driver, () => steps.throw(error))
  if (step.value instanceof Ending) step.value.tell({ onValue, onError })
  else void Promise.resolve(step.value).then(onValue, onError)
}
