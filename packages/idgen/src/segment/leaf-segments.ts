import { Cancellation, type Milliseconds, systemClock } from '@lockstep/process'
import { IdError } from '../id-error.ts'
import { type Monitor, monitorOf } from '../monitor.ts'
import { anyDuration, checkIdOptions } from '../options.ts'
import {
  SegmentIds,
  segmentSettingRules,
  type SegmentSettings,
  sharedMonitor,
} from './segment-ids.ts'

/** The settings for all tags of a store. */
export interface LeafSegmentsOptions extends SegmentSettings {
  /** How often the tags are read again. Default: 60,000. */
  readonly refreshEveryMs?: Milliseconds
}

const refreshDefaultMs: Milliseconds = 60_000

/**
 * Serves all tags of a store, as Leaf does.
 *
 * It finds new tags within a minute. A removed tag issues no more ids. Call `close` at the end.
 */
export class LeafSegments {
  readonly #settings: LeafSegmentsOptions
  readonly #monitor: Monitor
  readonly #tags = new Map<string, SegmentIds>()
  readonly #cancellation = new Cancellation()

  private constructor(settings: LeafSegmentsOptions) {
    this.#settings = settings
    this.#monitor = monitorOf(settings, 'load')
  }

  /** Reads the tags. Rejects with an `IdError` if this fails. */
  static async open(settings: LeafSegmentsOptions): Promise<LeafSegments> {
    checkIdOptions(settings, { ...segmentSettingRules, refreshEveryMs: anyDuration })
    const leaf = new LeafSegments(settings)
    await leaf.refresh()
    void leaf.#refreshLoop()
    return leaf
  }

  /** The tags as of the last refresh. */
  tags(): readonly string[] {
    return [...this.#tags.keys()]
  }

  /**
   * Returns a tag's generator.
   *
   * @throws {IdError} `no-such-sequence` if the tag did not exist at the last refresh.
   */
  tag(name: string): SegmentIds {
    const ids = this.#tags.get(name)
    if (ids !== undefined) return ids
    throw new IdError('no-such-sequence', `there is no tag '${name}': refresh() finds new tags`)
  }

  /** Reads the tags again. */
  async refresh(): Promise<void> {
    const steps = await this.#monitor(() => this.#settings.store.tags())
    if (this.#cancellation.aborted) return
    for (const [name, ids] of this.#tags) {
      if (steps.has(name)) continue
      ids.close(new IdError('no-such-sequence', `tag '${name}' was removed from the store`))
      this.#tags.delete(name)
    }
    for (const name of steps.keys()) {
      if (!this.#tags.has(name))
        this.#tags.set(
          name,
          new SegmentIds({ ...this.#settings, tag: name, [sharedMonitor]: this.#monitor }),
        )
    }
  }

  /** Stops all tags. They issue no more ids, and the store gets no more requests. */
  close(): void {
    this.#cancellation.cancel()
    for (const ids of this.#tags.values()) ids.close()
    this.#tags.clear()
  }

  /** Stops all tags at the end of an `await using` block. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.close()
  }

  async #refreshLoop(): Promise<void> {
    const { clock = systemClock, refreshEveryMs = refreshDefaultMs } = this.#settings
    const options = { signal: this.#cancellation, background: true }
    while (!this.#cancellation.aborted) {
      try {
        await clock.sleep(refreshEveryMs, options)
        await this.refresh()
      } catch {
        // Either this was closed, or the store is down. In the second case the tags stay as they
        // are.
      }
    }
  }
}
