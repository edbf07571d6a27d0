import { throwIfAborted } from '@lockstep/process'
import { warnOfMisspelling } from '@lockstep/process/internal'
import { checkBatch, type NextOptions, type SyncIdGenerator } from '../generator.ts'
import type { Pacer } from './pacer.ts'

/** A generator that returns its ids in one encoding. */
export class FormattedIds<Id> implements SyncIdGenerator<Id> {
  readonly #pacer: Pacer
  readonly #write: () => Id

  /** `write` returns the last claimed id. */
  constructor(pacer: Pacer, write: () => Id) {
    this.#pacer = pacer
    this.#write = write
  }

  nextSync(): Id {
    this.#pacer.claim()
    return this.#write()
  }

  next(options?: NextOptions): Promise<Id> {
    return this.#pacer.next(this.#write, options)
  }

  async nextBatch(count: number, options: NextOptions = {}): Promise<readonly Id[]> {
    warnOfMisspelling(options, ['signal'])
    const { signal } = options
    checkBatch(count)
    throwIfAborted(signal)
    const ids: Id[] = []
    while (ids.length < count) {
      if (this.#pacer.tryClaim(true)) ids.push(this.#write())
      else await this.#pacer.wait(signal)
    }
    return ids
  }
}
