import { type ErrorKind, LockstepError, messageOf } from '@lockstep/process/async'

/**
 * The codes of `BeanError`.
 *
 * - `no-such-bean`: no bean has this name or type.
 * - `no-unique-bean`: several beans match, and none is primary. `candidates` lists them.
 * - `wrong-type`: the bean with this name has another type.
 * - `taken-name`: two beans have the same name.
 * - `in-creation`: a circular dependency cannot be resolved. `cycle` shows it.
 * - `raw-version`: other beans hold a bean that a post-processor replaced later.
 * - `asynchronous`: the bean is not ready yet, and the caller cannot wait.
 * - `creation-failed`: a constructor, a factory or a callback threw. `cause` is its error.
 * - `destruction-failed`: a callback threw while the beans were destroyed.
 * - `inactive-scope`: the scope is unknown, or the code does not run in it.
 * - `narrower-scope`: the bean would outlive its scope.
 * - `no-such-property`, `invalid-property`: a property of the environment is missing, or cannot be read.
 * - `not-proxyable`: advice cannot apply to a method, because JavaScript does not allow overriding it.
 * - `no-such-message`: no language has the message.
 * - `closed`: the beans are destroyed already.
 */
export type BeanErrorCode =
  | 'no-such-bean'
  | 'no-unique-bean'
  | 'wrong-type'
  | 'taken-name'
  | 'in-creation'
  | 'raw-version'
  | 'asynchronous'
  | 'creation-failed'
  | 'destruction-failed'
  | 'inactive-scope'
  | 'narrower-scope'
  | 'no-such-property'
  | 'invalid-property'
  | 'no-such-message'
  | 'not-proxyable'
  | 'closed'

/** A problem and its remedy. */
export interface BeanFault {
  readonly code: BeanErrorCode
  readonly problem: string
  readonly remedy: string
  readonly candidates?: readonly string[]
  readonly cycle?: readonly string[]
  readonly cause?: unknown
  /** Default: derived from the code. @internal */
  readonly kind?: ErrorKind
}

/** Every other code is an error in the definitions. */
const kinds: Readonly<Partial<Record<BeanErrorCode, ErrorKind>>> = {
  'no-such-bean': 'not-found',
  'no-such-property': 'not-found',
  'no-such-message': 'not-found',
  'creation-failed': 'unavailable',
  'destruction-failed': 'unavailable',
  closed: 'closed',
}

/** The container rejected a request, or could not create a bean. */
export class BeanError extends LockstepError<BeanErrorCode> {
  override readonly name = 'BeanError'
  /** The dependency path from the requested bean to the one that failed. */
  readonly path: readonly string[]
  /** The names of the matching beans, if the code is `no-unique-bean`. */
  readonly candidates: readonly string[]
  /** The cycle, if the code is `in-creation`. Its first and its last name are the same. */
  readonly cycle: readonly string[]
  readonly #fault: BeanFault

  constructor(path: readonly string[], fault: BeanFault) {
    const { code, problem, remedy, cause } = fault
    super(code, `${path.join(' → ')}: ${problem}; ${remedy}`, {
      kind: fault.kind ?? kinds[code] ?? 'invalid',
      cause,
    })
    this.path = path
    this.candidates = fault.candidates ?? []
    this.cycle = fault.cycle ?? []
    this.#fault = fault
  }

  /** Wraps an error that failed the creation of the bean `name`, and prepends that name to the path. */
  static in(name: string, error: unknown): BeanError {
    if (error instanceof BeanError) return new BeanError([name, ...error.path], error.#fault)
    return new BeanError([name], {
      code: 'creation-failed',
      problem: `its creation failed: ${messageOf(error)}`,
      remedy: 'the cause of this error has the stack trace',
      cause: error,
    })
  }
}

/** The error of callbacks that threw while beans were destroyed. All other callbacks have run. */
export function destructionFailed(name: string, errors: readonly unknown[]): BeanError {
  const [first] = errors
  const texts = errors.map(messageOf)
  return new BeanError([name], {
    code: 'destruction-failed',
    problem: `a callback failed: ${texts.join('; ')}`,
    remedy: 'everything else was destroyed',
    cause: errors.length === 1 ? first : new AggregateError(errors),
  })
}
