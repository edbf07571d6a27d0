/** Which values each phase of an action gets in TCC and Saga mode. */
import { warnOnce } from '@lockstep/process/internal'
import { type Copying, copyOf, valueOf, watchInput } from '@lockstep/tx/internal'

/** One argument of one call of an action. */
interface Argument {
  readonly forTry: unknown
  /** Returns the value for the later phases. */
  afterTry(): unknown
}

/** Copies an argument or a result of a method, and warns of what the copy lacks. @throws {TxError} */
export function copyFor(method: string, value: unknown): Copying {
  const copying = copyOf(value)
  for (const name of copying.classes) {
    warnOnce(
      `'${method}' takes or returns an instance of ${name}. Its stored copy has its public data, but neither its class nor its methods: use plain data`,
    )
  }
  if (copying.hasFunctions) warnOnce(`'${method}' takes or returns a function, which is not stored`)
  return copying
}

/**
 * The try gets the caller's value, unless that has an instance of a class. Then it gets the copy, so that a try which
 * needs a method fails with nothing changed. Its compensation would fail for ever. An action that `isNested` in another
 * one always gets the caller's value, on which programs of 0.3.0 rely.
 *
 * @throws {TxError} `invalid-option`.
 */
export function argumentOf(action: string, value: unknown, isNested: boolean): Argument {
  const { copy, classes } = copyFor(action, value)
  if (classes.size === 0 || isNested) return { forTry: value, afterTry: watchInput(action, value) }
  const forTry = valueOf(copy)
  const given = new Map(Object.entries(Object(forTry)))
  const restored = watchInput(action, forTry)
  return {
    forTry,
    afterTry() {
      // A generated key reaches the caller's entity, as in the other modes.
      for (const [key, field] of Array.isArray(forTry) ? [] : Object.entries(Object(forTry)))
        if (field !== given.get(key)) Reflect.set(Object(value), key, field)
      return restored()
    },
  }
}
