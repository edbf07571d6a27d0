import { type Image, type RowChange, rowOf } from './row-change.ts'
import { type AtRules, resolvingRules, soundAtRules } from './rules.ts'

/** An operator's decision about the rows with a dirty write. */
export type Resolution = 'keep' | 'restore'

/** Names a row. */
export type RowName = Pick<RowChange, 'table' | 'key'>

/** The rules of one rollback. They collect the rows with a dirty write. */
export class DirtyRows implements AtRules {
  /** Without one, the first dirty write ends the rollback. */
  readonly resolution: Resolution | undefined
  readonly #rules: AtRules
  readonly #rows = new Map<string, RowName>()

  /** The rows of `known` are dirty whatever their images are. */
  constructor(resolution: Resolution | undefined, known: readonly RowName[] = []) {
    this.resolution = resolution
    this.#rules = resolution === undefined ? soundAtRules : resolvingRules(resolution)
    for (const row of known) this.add(row)
  }

  /** Whether the rollback must wait for an operator. */
  get isRefusing(): boolean {
    return this.resolution === undefined && this.#rows.size > 0
  }

  /** In the order in which they were added. */
  get all(): readonly RowName[] {
    return [...this.#rows.values()]
  }

  add({ table, key }: RowName): void {
    this.#rows.set(rowOf({ table, key }), { table, key })
  }

  has(row: RowName): boolean {
    return this.#rows.has(rowOf(row))
  }

  /** Whether none of a row's changes is undone. */
  keeps(row: RowName): boolean {
    return this.resolution === 'keep' && this.has(row)
  }

  undo(change: RowChange, now: Image): 'restore' | 'keep' | 'refuse' {
    if (soundAtRules.undo(change, now) === 'refuse') this.add(change)
    return this.keeps(change) ? 'keep' : this.#rules.undo(change, now)
  }
}
