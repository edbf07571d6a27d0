import type { ObservedEvent, Observer } from '../../src/observe/index.ts'

/** Keeps every event. */
export class RecordingObserver implements Observer {
  readonly events: ObservedEvent[] = []

  onEvent(event: ObservedEvent): void {
    this.events.push(event)
  }

  /** The names of the events that a log would show. */
  get logged(): readonly string[] {
    return this.events.filter(({ level }) => level !== 'debug').map(({ name }) => name)
  }
}
