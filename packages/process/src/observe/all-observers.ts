import { guarded } from '../async/observer.ts'
import { option } from '../async/option-rules.ts'
import { checkOptions } from '../async/options.ts'
import type { DeclaredEvent, ObservedEvent, Observer } from './observer.ts'

/**
 * An observer that passes each event to all of these, in order. One that throws does not stop the others.
 *
 * @throws {InvalidOptionError} if one of them has no `onEvent`.
 */
export function allObservers(...observers: readonly Observer[]): Observer {
  const receivers = observers.map((observer) => {
    checkOptions({ observer }, { observer: option.required(option.having('onEvent')) })
    return {
      onEvent: guarded('observer.onEvent', (event: ObservedEvent) => observer.onEvent(event)),
      onDeclare: guarded('observer.onDeclare', (event: DeclaredEvent) =>
        observer.onDeclare?.(event),
      ),
    }
  })
  return {
    onEvent: (event) => {
      for (const { onEvent } of receivers) onEvent(event)
    },
    onDeclare: (event) => {
      for (const { onDeclare } of receivers) onDeclare(event)
    },
  }
}
