import type { Groups } from '@lockstep/process/replication'
import { type Configuration, noConfiguration } from './configuration.ts'
import type { Rules } from './rules.ts'
import { type LogIndex, noIndex } from './term.ts'

/** A configuration and the index of its entry; 0 for the configuration of a fresh cluster. */
export interface Placed {
  readonly index: LogIndex
  readonly configuration: Configuration
}

/**
 * The configurations of a log, oldest first: the one as of its base, and each one after it.
 *
 * A node uses the newest one, whether or not it is committed (thesis §4.1). If that entry is cut,
 * the node falls back to the one before. To wait for the commit would need a commit index that
 * outlives a crash. Without it, a node that came back would elect by a configuration that was left
 * long ago.
 */
export class Configurations {
  /** Never empty. The indices rise. */
  #placed: Placed[]
  #groups: Groups
  readonly #rules: Pick<Rules, 'mustAgree'>

  /** Begins with the configuration of a fresh cluster. */
  constructor(configuration: Configuration = noConfiguration, rules: Pick<Rules, 'mustAgree'>) {
    this.#rules = rules
    this.#placed = [{ index: noIndex, configuration }]
    this.#groups = rules.mustAgree(configuration)
  }

  /** The configuration in use. */
  get newest(): Placed {
    return this.#placed.at(-1) as Placed
  }

  /** The configuration before the one in use, if the log still has it. */
  get previous(): Placed | undefined {
    return this.#placed.at(-2)
  }

  /** The voters of the configuration in use, in groups whose majorities must all agree. */
  get groups(): Groups {
    return this.#groups
  }

  /** The configuration that was in use at an index of the log, or at its base. */
  at(index: LogIndex): Placed {
    return (this.#placed.findLast((placed) => placed.index <= index) ?? this.#placed[0]) as Placed
  }

  /** The configurations after an index, each with the one before it. */
  after(index: LogIndex): (readonly [before: Configuration, placed: Placed])[] {
    return this.#placed.flatMap((placed, i) => {
      const before = this.#placed[i - 1]?.configuration
      return placed.index > index && before !== undefined ? [[before, placed] as const] : []
    })
  }

  /** A new entry brings a configuration. One that a snapshot covers is known already. */
  add(placed: Placed): void {
    if (placed.index > this.newest.index) this.#replace([...this.#placed, placed])
  }

  /** The log was cut after `last`. */
  cutAfter(last: LogIndex): void {
    if (this.newest.index <= last || this.#placed.length === 1) return
    const [oldest, ...later] = this.#placed as [Placed, ...Placed[]]
    this.#replace([oldest, ...later.filter(({ index }) => index <= last)])
  }

  /** The entries up to `base` were removed. */
  compact(base: LogIndex): void {
    const from = this.#placed.findLastIndex(({ index }) => index <= base)
    if (from > 0) this.#placed = this.#placed.slice(from)
  }

  /** The log begins anew after a snapshot that was taken in this configuration. */
  reset(placed: Placed): void {
    this.#replace([placed])
  }

  #replace(placed: Placed[]): void {
    this.#placed = placed
    this.#groups = this.#rules.mustAgree(this.newest.configuration)
  }
}
