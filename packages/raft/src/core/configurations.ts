import type { Groups } from '@lockstep/process/replication'
import { type Configuration, noConfiguration } from './configuration.ts'
import type { Rules } from './rules.ts'
import { type LogIndex, noIndex } from './term.ts'

/** A configuration and the index of its entry; 0 for the configuration of a fresh cluster. */
export interface IndexedConfiguration {
  readonly index: LogIndex
  readonly configuration: Configuration
}

/**
 * The configurations of a log, oldest first: the one as of its base, and each one after it.
 *
 * A node uses the newest one, whether or not it is committed (thesis §4.1). If that entry is truncated, the
 * node falls back to the one before. Waiting for the commit would require a persistent commit index;
 * otherwise a restarted node would hold elections under a long-obsolete configuration.
 */
export class Configurations {
  /** Never empty, in ascending index order. */
  #history: IndexedConfiguration[]
  #groups: Groups
  readonly #rules: Pick<Rules, 'mustAgree'>

  /** Begins with the configuration of a fresh cluster. */
  constructor(configuration: Configuration = noConfiguration, rules: Pick<Rules, 'mustAgree'>) {
    this.#rules = rules
    this.#history = [{ index: noIndex, configuration }]
    this.#groups = rules.mustAgree(configuration)
  }

  /** The configuration in use. */
  get newest(): IndexedConfiguration {
    return this.#history.at(-1) as IndexedConfiguration
  }

  /** The configuration before the one in use, if the log still has it. */
  get previous(): IndexedConfiguration | undefined {
    return this.#history.at(-2)
  }

  /** The voters of the configuration in use, in groups whose majorities must all agree. */
  get groups(): Groups {
    return this.#groups
  }

  /** The configuration that was in use at an index of the log, or at its base. */
  at(index: LogIndex): IndexedConfiguration {
    return (this.#history.findLast((indexed) => indexed.index <= index) ??
      this.#history[0]) as IndexedConfiguration
  }

  /** The configurations after an index, each with the one before it. */
  after(index: LogIndex): (readonly [before: Configuration, indexed: IndexedConfiguration])[] {
    return this.#history.flatMap((indexed, i) => {
      const before = this.#history[i - 1]?.configuration
      return indexed.index > index && before !== undefined ? [[before, indexed] as const] : []
    })
  }

  /** Records a new configuration entry, unless a snapshot already covers it. */
  add(indexed: IndexedConfiguration): void {
    if (indexed.index > this.newest.index) this.#replace([...this.#history, indexed])
  }

  /** The log was truncated after `last`. */
  cutAfter(last: LogIndex): void {
    if (this.newest.index <= last || this.#history.length === 1) return
    const [oldest, ...later] = this.#history as [IndexedConfiguration, ...IndexedConfiguration[]]
    this.#replace([oldest, ...later.filter(({ index }) => index <= last)])
  }

  /** The entries up to `base` were removed. */
  compact(base: LogIndex): void {
    const from = this.#history.findLastIndex(({ index }) => index <= base)
    if (from > 0) this.#history = this.#history.slice(from)
  }

  reset(indexed: IndexedConfiguration): void {
    this.#replace([indexed])
  }

  #replace(indexed: IndexedConfiguration[]): void {
    this.#history = indexed
    this.#groups = this.#rules.mustAgree(this.newest.configuration)
  }
}
