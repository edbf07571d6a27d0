import { platform } from '../platform.ts'
import { messageOf } from './errors.ts'

/** Emits a warning: a process warning in Node, and to the console in browsers. */
export function warn(message: string): void {
  const { process: node, console } = platform
  if (node?.emitWarning === undefined) console.warn(message)
  else node.emitWarning(message, 'LockstepWarning')
}

const warned = new Set<string>()
const warnedMax = 1_000

/** Like `warn`, for code that runs often. A message is repeated only after a thousand others. */
export function warnOnce(message: string): void {
  if (warned.has(message)) return
  if (warned.size === warnedMax) warned.clear()
  warned.add(message)
  warn(message)
}

/**
 * Wraps a callback that only observes, so that it cannot change an outcome. If it throws or rejects, the
 * first such error becomes a warning, and the callback is still called for later events.
 */
export function guarded<Values extends readonly unknown[]>(
  name: string,
  callback: (...values: Values) => unknown,
): (...values: Values) => void {
  let hasWarned = false
  const failed = (error: unknown): void => {
    if (!hasWarned) warn(`${name} threw, and its errors are ignored: ${messageOf(error)}`)
    hasWarned = true
  }
  return (...values) => {
    try {
      const result = callback(...values)
      if (result instanceof Promise) result.catch(failed)
    } catch (error) {
      failed(error)
    }
  }
}

type Hook = (...values: readonly unknown[]) => unknown

/** An observer with the same hooks, each of them `guarded`. A hook that it lacks does nothing. */
export function guardedObserver<Observer extends object>(
  observer: Observer | undefined,
  hooks: readonly (keyof Observer & string)[],
): Required<Observer> {
  const given = (observer ?? {}) as Readonly<Record<string, Hook | undefined>>
  const entries = hooks.map((hook) => [
    hook,
    guarded(`observer.${hook}`, (...values: readonly unknown[]) => given[hook]?.(...values)),
  ])
  return Object.fromEntries(entries) as Required<Observer>
}
