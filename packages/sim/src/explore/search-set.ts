import type { ExploreProgress, SearchSummary } from './exploration.ts'
import type { Introspection } from './platform.ts'
import { Search } from './search.ts'
import type { Space } from './space.ts'
import { withStepCaches } from './step-caches.ts'

/** What remains of a search. */
export interface SearchOutcome<Config> {
  readonly summary: SearchSummary<Config>
  /** The bounds and the event of the setup that it did not reach, in words. */
  readonly unreached: readonly string[]
  readonly hidden: readonly string[]
  readonly marks: readonly string[]
}

/** A search that has states left. */
export interface OpenSearch<Config, Op> {
  readonly space: Space<Config, Op>
  readonly search: Search
  /** The rounds that it has tried, and the steps of real code that they took. */
  rounds: number
  steps: number
}

/** A step of real code takes about as long as this many rounds of cached steps. */
const roundsPerStep = 16

/**
 * Searches that take turns, so that a large one cannot keep a small one from its counterexample. The turns
 * follow counted work and not the clock, so every machine finds the same counterexample.
 */
export class SearchSet<Config, Op> {
  readonly #spaces: readonly Space<Config, Op>[]
  readonly #open: Set<OpenSearch<Config, Op>>
  readonly #closed = new Map<Space<Config, Op>, SearchOutcome<Config>>()

  constructor(spaces: readonly Space<Config, Op>[], inspector: Introspection | undefined) {
    this.#spaces = spaces
    const open = withStepCaches(spaces, inspector).map(([space, cache]) => ({
      space,
      search: new Search(space, cache),
      rounds: 0,
      steps: 0,
    }))
    this.#open = new Set(open)
  }

  /** The open search that has done the least work. */
  get next(): OpenSearch<Config, Op> | undefined {
    let least: OpenSearch<Config, Op> | undefined
    for (const one of this.#open)
      if (least === undefined || workOf(one) < workOf(least)) least = one
    return least
  }

  /** Ends a search, and frees the states of its cluster. */
  close(one: OpenSearch<Config, Op>): void {
    this.#open.delete(one)
    this.#closed.set(one.space, outcomeOf(one))
  }

  /** In the order of the spaces. */
  get outcomes(): readonly SearchOutcome<Config>[] {
    const open = [...this.#open].map((one) => [one.space, outcomeOf(one)] as const)
    const all = new Map([...this.#closed, ...open])
    return this.#spaces.flatMap((space) => all.get(space) ?? [])
  }

  /** Whether these are several of a lab's own searches, and not one search or its variations. */
  get areOwnSearches(): boolean {
    return this.#spaces.filter(({ mustReach }) => mustReach).length > 1
  }

  /** The bounds and setups that the searches should have reached and did not, in words. */
  get unreached(): readonly string[] {
    return this.outcomes.flatMap(({ summary: { name, end }, unreached }) => {
      if (!this.areOwnSearches) return unreached
      // One of many searches may have had little time. The verdict says that it is not decided.
      return end === 'exhausted' ? unreached.map((what) => `${what} in '${name}'`) : []
    })
  }

  /** The bytes that the tables would allocate if each got that many more states. */
  growthBytes(states: number): number {
    return Math.max(0, ...[...this.#open].map(({ search }) => search.states.growthBytes(states)))
  }
}

/** The depth is that of the search which is furthest behind, or of the deepest once all are exhausted. */
export function totalOf(summaries: readonly SearchSummary<unknown>[]): ExploreProgress {
  const unfinished = summaries.filter(({ end }) => end !== 'exhausted').map(({ depth }) => depth)
  const deepest = Math.max(...summaries.map(({ depth }) => depth))
  return {
    depth: unfinished.length > 0 ? Math.min(...unfinished) : deepest,
    states: summaries.reduce((sum, { states }) => sum + states, 0),
    steps: summaries.reduce((sum, { steps }) => sum + steps, 0),
  }
}

/** In rounds of cached steps. */
export function workOf({ steps, rounds }: OpenSearch<unknown, unknown>): number {
  return steps * roundsPerStep + rounds
}

function outcomeOf<Config, Op>({
  space,
  search,
  steps,
}: OpenSearch<Config, Op>): SearchOutcome<Config> {
  const { depth, states, finding, isExhausted, reached, impossibleSetup, context } = search
  const finite = Object.entries(space.bounds).filter(([, bound]) => bound !== Infinity)
  const unreached = finite
    .filter(([name, bound]) => space.mustReach && name !== 'nodes' && (reached[name] ?? 0) < bound)
    .map(([name, bound]) => `${name}=${bound} (only ${reached[name] ?? 0})`)
  const ended = isExhausted ? 'exhausted' : 'complete'
  return {
    summary: {
      name: space.name,
      end: finding === undefined ? ended : 'counterexample',
      bounds: Object.fromEntries(finite),
      reached: Object.fromEntries(
        finite.map(([name, bound]) => [name, name === 'nodes' ? bound : (reached[name] ?? 0)]),
      ),
      happened: search.happened,
      config: space.scenario.config ?? {},
      depth,
      states: states.size,
      steps,
    },
    unreached:
      impossibleSetup === undefined
        ? unreached
        : [`the setup's ${JSON.stringify(impossibleSetup)}`],
    hidden:
      context.fingerprints === undefined
        ? ['private fields, on this platform']
        : [...context.hidden],
    marks: [...context.marks],
  }
}
