import { guarded } from '../async/observer.ts'
import { option, type OptionRule } from '../async/option-rules.ts'
import { lenient } from '../async/options.ts'
import type { DeclaredEvent, EventFields, EventLevel, Observer } from './observer.ts'

/** Sends one event of a library to its observer. Never throws. */
export interface Report {
  (name: string, level: EventLevel, fields?: EventFields): void
  /** Announces a failure that may be reported later. By default it has an error. */
  declare(
    name: string,
    fields?: Partial<Pick<DeclaredEvent, 'resource' | 'outcome' | 'hasError'>>,
  ): void
}

export const observerRule: OptionRule = lenient(option.having('onEvent'))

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
  const report = guarded<Parameters<Report>>('observer.onEvent', (name, level, fields) =>
    observer.onEvent?.({ library, name, level, ...common, ...fields }),
  )
  const declare: Report['declare'] = guarded('observer.onDeclare', (name, fields?) =>
    observer.onDeclare?.({ library, name, hasError: true, ...common, ...fields }),
  )
  return Object.assign(report, { declare })
}
