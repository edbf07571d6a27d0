import type { RecoveredState } from '@lockstep/process'

/**
 * The recovered state of a log, whose entries stay on the disk until they are needed. A log can be much larger
 * than the state that it describes.
 */
export class SavedLog {
  readonly state: RecoveredState<unknown, unknown>
  readonly #read: () => Iterable<unknown>
  #entries: readonly unknown[] | undefined
  #isStreamed = false

  /** `read` reads the entries from the files, as long as no snapshot has replaced them. */
  constructor(snapshot: unknown, first: number, read: () => Iterable<unknown>) {
    this.#read = read
    const stream = (): Iterable<unknown> => {
      this.#isStreamed = true
      return this.#entries ?? read()
    }
    // `stream` is not enumerable, so a copy with other entries does not stream the old ones.
    this.state = Object.defineProperties({ snapshot, first } as RecoveredState<unknown, unknown>, {
      entries: { enumerable: true, get: () => this.#load() },
      stream: { value: stream },
    })
  }

  /** Call this before the files can change. Whoever has not streamed the entries may read them at any later time. */
  preserve(): void {
    if (!this.#isStreamed) this.#load()
  }

  #load(): readonly unknown[] {
    return (this.#entries ??= [...this.#read()])
  }
}
