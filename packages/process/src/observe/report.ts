import { guarded } from '../async/observer.ts'
import { option, type OptionRule } from '../async/option-rules.ts'
import type { EventFields, EventLevel, Observer } from './observer.ts'

/** Sends one event of a library to its observer. Never throws. */
export type Report = (name: string, level: EventLevel, fields?: EventFields) => void

export const observerRule: OptionRule = option.having('onEvent')

/**
 * The function with which a library reports its events, each with the `common` fields. It is `undefined` if
 * nobody listens, so `report?.(…)` then builds no event and reads no clock.
 */
export function reportTo(
  observer: Partial<Observer> | undefined,
  library: string,
  common?: EventFields,
): Report | undefined {
  if (observer?.onEvent === undefined) return undefined
  return guarded('observer.onEvent', (name, level, fields?) =>
    observer.onEvent?.({ library, name, level, ...common, ...fields }),
  )
}
