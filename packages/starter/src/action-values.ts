/** Which values each phase of an action gets. */
import { warnOnce } from '@lockstep/process/internal'
import { asGiven } from '@lockstep/tx/internal'
import { type Copying, copyOf, type StoredCopy, valueOf } from './stored-copy.ts'

/** One argument of one call of an action. */
export interface Argument {
  readonly forTry: unknown
  /** After the try: the value as it was given, with what the try has filled in. */
  forLaterPhases(): unknown
}

/** Copies an argument or a result of a method, and warns of what the copy lacks. @throws {TxError} */
export function copyFor(method: string, value: unknown): Copying {
  const copying = copyOf(value)
  for (const name of copying.classes) {
    warnOnce(
      `'${method}' takes or returns an instance of ${name}. Its stored copy has its data, but neither its class nor its methods: use plain data`,
    )
  }
  return copying
}

/**
 * In TCC and Saga mode, the try gets the caller's value, unless that has code. Then it gets the copy, so that a try
 * which needs the code fails with nothing changed. Its compensation would fail for ever.
 *
 * @throws {TxError} `invalid-option`.
 */
export function storedArgument(action: string, value: unknown): Argument {
  const { copy, lacksCode } = copyFor(action, value)
  return restorable(action, copy, lacksCode ? valueOf(copy) : value)
}

/** In the other modes nothing is stored, so a value without a faithful copy is passed on as it is. */
export function inProcessArgument(action: string, value: unknown): Argument {
  const copying = copyIfPossible(value)
  return copying?.lacksCode === false ? restorable(action, copying.copy, value) : passedOn(value)
}

export function passedOn(value: unknown): Argument {
  return { forTry: value, forLaterPhases: () => value }
}

function restorable(action: string, given: StoredCopy, forTry: unknown): Argument {
  return {
    forTry,
    forLaterPhases() {
      const left = valueOf(copyIfPossible(forTry)?.copy ?? given)
      const restored = asGiven(action, valueOf(given), left)
      return restored === left ? forTry : restored
    },
  }
}

function copyIfPossible(value: unknown): Copying | undefined {
  try {
    return copyOf(value)
  } catch {
    return undefined
  }
}
