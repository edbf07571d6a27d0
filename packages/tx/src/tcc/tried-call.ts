import { joinTypes, splitTypes } from '../core/typed-values.ts'
import type { TriedCall } from './fence.ts'

/** A call as its fence holds it. */
export function storedCall(action: string, input: unknown, result: unknown): TriedCall {
  const [json, beside] = splitTypes({ input, result })
  return { action, ...json, ...beside }
}

/** A call with the values that were stored. @throws {TxError} `log-unreadable`. */
export function restoredCall({ types, ...call }: TriedCall): TriedCall {
  return joinTypes(call, types)
}
