import { guarded } from '../async/observer.ts'
import { option } from '../async/option-rules.ts'
import { checkOptions } from '../async/options.ts'
import type { ObservedEvent, Observer } from './observer.ts'
import { observerRule } from './report.ts'

/**
 * An observer that passes each event to all of these, in order. One that throws does not stop the others.
 *
 * @throws {InvalidOptionError} if one of them has no `onEvent`.
 */
export function allObservers(...observers: readonly Observer[]): Observer {
  const receivers = observers.map((observer) => {
    checkOptions({ observer }, { observer: option.required(observerRule) })
    return guarded('observer.onEvent', (event: ObservedEvent) => observer.onEvent(event))
  })
  return {
    onEvent: (event) => {
      for (const receive of receivers) receive(event)
    },
  }
}
