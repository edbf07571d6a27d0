/** The timeout and the signal of transactional work. */
import { orAborted, type Signal, throwIfAborted } from '@lockstep/process'
import { Deadline } from '@lockstep/process/async'
import { signalFor, type TransactionAttributes } from './attributes.ts'
import { TransactionError } from './transaction-error.ts'
import type { Unit } from './unit.ts'

/** Calls work with one signal for both limits, or with none if the attributes have no limit. */
export function limited<R>(
  attributes: TransactionAttributes,
  work: (limit: Signal | undefined) => R | Promise<R>,
): R | Promise<R> {
  const { timeoutMs } = attributes
  const signal = signalFor(attributes)
  if (timeoutMs === undefined) return work(signal)
  const late = (): Error =>
    new TransactionError(
      'timed-out',
      `the work took longer than ${timeoutMs} ms, and is rolled back`,
    )
  const deadline = new Deadline({ timeoutMs, signal, late })
  return (async () => work(deadline))().finally(() => deadline.clear())
}

/**
 * Wraps work so that it ends at its limit. The work itself goes on, so the unit becomes rollback-only whatever
 * `undoes` says.
 */
export function until<R>(
  limit: Signal | undefined,
  unit: Unit<unknown>,
  work: () => R | Promise<R>,
): () => R | Promise<R> {
  if (limit === undefined) return work
  return async () => {
    try {
      throwIfAborted(limit)
      return await orAborted(Promise.resolve(work()), limit)
    } catch (error) {
      if (limit.aborted) unit.fail(limit.reason)
      throw error
    }
  }
}
