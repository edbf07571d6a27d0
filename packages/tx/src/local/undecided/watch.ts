import { joined } from './conditions.ts'
import type { Dependency } from './dependencies.ts'
import { parameterValue } from './parameters.ts'
import type { BranchChanges, RowTest, SentStatement, UndoLog } from './undo-log.ts'

/** Another branch's change of a row on which a statement depends. */
export interface Conflict extends BranchChanges {
  readonly dependency: Dependency
  readonly relation: string
  /** False if it rests on a condition that was not tested. */
  readonly isExact: boolean
}

/** How the log's view of the tables differs from the one that the statement has. */
export interface View {
  /** The tables that differ now, so that no test may read them. */
  readonly changed: readonly string[]
  /** The tables that will differ once the statement has run. */
  readonly changing?: readonly string[]
  /** For each table, how many rows the transaction has changed that the log does not see yet. */
  readonly unseenRows?: ReadonlyMap<string, number>
}

/** Follows the undo log for one statement. */
export class Watch {
  readonly #log: UndoLog
  readonly #statement: SentStatement
  /** The traces of the changes that have failed a test. A later test may be less exact. */
  readonly #cleared = new Map<Dependency, Set<string>>()
  #since: string | undefined

  constructor(log: UndoLog, statement: SentStatement) {
    this.#log = log
    this.#statement = statement
  }

  /** The conflicts that are undecided now, and those that were undone since about the first call. */
  async conflicts(dependencies: readonly Dependency[], view: View): Promise<readonly Conflict[]> {
    if (dependencies.length === 0) return []
    const shapes = [...new Set(dependencies.map(({ shape }) => shape))]
    const { time, relations } = await this.#log.activity(shapes, this.#since)
    const since = (this.#since ??= time)
    const found: Conflict[] = []
    for (const dependency of dependencies) {
      // These rows are among those of an earlier dependency.
      if (dependency.when === 'ahead' && found.length === 0) continue
      for (const relation of relations[shapes.indexOf(dependency.shape)] ?? [])
        found.push(...(await this.#conflictsIn(dependency, relation, since, view)))
    }
    return found
  }

  async #conflictsIn(
    dependency: Dependency,
    relation: string,
    since: string,
    { changed, changing = [], unseenRows }: View,
  ): Promise<readonly Conflict[]> {
    const { shape, images, when } = dependency
    const unseen = unseenRows?.get(shape.name) ?? 0
    const tests = dependency.tests
      .filter(({ reads }) => !reads.some((name) => changed.includes(name)))
      .filter(({ limit }) => limit === undefined || when !== 'ahead' || unseen === 0)
      .flatMap((test) => this.#withLimit(test, unseen) ?? [])
    const cleared = this.#cleared.get(dependency) ?? new Set()
    this.#cleared.set(dependency, cleared)
    for (const test of when === 'ahead' ? tests : [...tests, undefined]) {
      const listsAll =
        when !== 'ahead' && test?.reads.some((name) => changing.includes(name)) === true
      const query = { shape, relation, test, images, since, listsAll }
      const changes = await this.#log.changes(query, this.#statement)
      if (changes === undefined) continue
      for (const { trace, key } of changes) if (key === null) cleared.add(trace)
      return changes
        .filter(({ trace }) => !cleared.has(trace))
        .map((one) => ({ ...one, dependency, relation, isExact: test?.isExact === true }))
    }
    return []
  }

  /** Each row that the transaction has changed unseen may have left the first ones, and lets the limit reach further. */
  #withLimit(test: RowTest, unseen: number): RowTest | undefined {
    const { limit, condition } = test
    if (limit === undefined) return test
    const counts = limit.counts.map((token) =>
      String(token.type === 'parameter' ? parameterValue(token, this.#statement) : token.parts[0]),
    )
    if (!counts.every((one) => /^\d{1,15}$/.test(one))) return undefined
    const count = counts.reduce((sum, one) => sum + Number(one), unseen)
    const isReached = count === 0 ? ['false'] : limit.isAmongFirst(count)
    return { ...test, condition: joined([condition, isReached], 'and') }
  }
}
