import type { DeclaredEvent, ObservedEvent, Observer } from '@lockstep/process/observe'
import { expect } from 'vitest'

/** Keeps every event, and fails the test if a failure was not declared. */
export class RecordingObserver implements Observer {
  readonly events: ObservedEvent[] = []
  readonly #declared = new Set<string>()

  onDeclare({ name, hasError }: DeclaredEvent): void {
    this.#declared.add(`${name} ${hasError}`)
  }

  onEvent(event: ObservedEvent): void {
    this.events.push(event)
    if (event.level === 'warn' || event.level === 'error')
      expect.soft([...this.#declared]).toContain(`${event.name} ${event.error !== undefined}`)
  }

  /** The names of the events that a log would show. */
  get logged(): readonly string[] {
    return this.events.filter(({ level }) => level !== 'debug').map(({ name }) => name)
  }
}
