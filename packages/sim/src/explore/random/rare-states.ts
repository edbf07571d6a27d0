/**
 * The states of one batch from which it pays to go on. Returning to such a state saves the luck that it took to
 * get there (Ecoffet et al., 'First return, then explore', 2021).
 */
import type { Stream } from '../../draws.ts'
import type { SearchContext } from '../node-states.ts'
import { lookFeatures, stepFeature } from './features.ts'
import { oneOf } from './run-profile.ts'
import type { RunState } from './run-tree.ts'

interface Feature {
  /** How often a run has shown it, or has started from it. */
  visits: number
  /** Of those that show it, one with the fewest rounds. */
  state: RunState
}

/** A draw takes the rarest of this many features. */
const tournamentSize = 6
/** The share of the draws that go to the situations which the lab calls unusual. */
const situationShare = 0.7

export class RareStates {
  readonly #context: SearchContext
  readonly #features = new Map<string | number, Feature>()
  readonly #ofSteps: Feature[] = []
  readonly #ofLooks: Feature[] = []
  /** The states in which each unusual situation has just begun. */
  readonly #situations = new Map<string, RunState[]>()
  readonly #situationsIn = new WeakMap<RunState['ranks'], readonly string[]>()
  readonly #starts: Map<string, number>

  /** `starts` counts the draws of each situation in all batches. */
  constructor(context: SearchContext, starts: Map<string, number>) {
    this.#context = context
    this.#starts = starts
  }

  /** Whether this batch has a situation that has had far fewer draws than the most common one. */
  get hasRareSituation(): boolean {
    const rarest = this.#rarestSituation()
    return rarest !== undefined && 2 * this.#startsOf(rarest) < Math.max(...this.#starts.values())
  }

  add(state: RunState): void {
    const { round, ranks, parent, states } = state
    for (const move of round.moves) this.#visit(this.#ofSteps, stepFeature(move), state)
    if (ranks === parent?.ranks) return
    for (const name of lookFeatures(ranks)) this.#visit(this.#ofLooks, name, state)
    const looks = states.flatMap(({ input, look }) =>
      look === undefined ? [] : [[input.event.node, look.value] as const],
    )
    const situations = (looks.length > 0 && this.#context.exploring.unusual?.(new Map(looks))) || []
    const before = parent && this.#situationsIn.get(parent.ranks)
    this.#situationsIn.set(ranks, situations)
    for (const name of situations) {
      if (before?.includes(name) !== true)
        this.#situations.set(name, [...(this.#situations.get(name) ?? []), state])
    }
  }

  draw(stream: Stream): RunState | undefined {
    const situation = this.#rarestSituation()
    if (situation !== undefined && stream.chance(situationShare)) {
      this.#starts.set(situation, this.#startsOf(situation) + 1)
      const states = this.#situations.get(situation) ?? []
      const [a, b] = [oneOf(stream, states), oneOf(stream, states)]
      return a.depth < b.depth ? a : b
    }
    const family = oneOf(stream, [this.#ofSteps, this.#ofLooks])
    if (family.length === 0) return undefined
    const rarest = Array.from({ length: tournamentSize }, () => oneOf(stream, family)).reduce(
      (a, b) => (costOf(b) < costOf(a) ? b : a),
    )
    rarest.visits++
    return rarest.state
  }

  #rarestSituation(): string | undefined {
    return [...this.#situations.keys()].sort((a, b) => this.#startsOf(a) - this.#startsOf(b))[0]
  }

  #startsOf(situation: string): number {
    return this.#starts.get(situation) ?? 0
  }

  #visit(family: Feature[], name: string | number, state: RunState): void {
    let feature = this.#features.get(name)
    if (feature === undefined) {
      feature = { visits: 0, state }
      this.#features.set(name, feature)
      family.push(feature)
    }
    feature.visits++
    if (state.depth <= feature.state.depth) feature.state = state
  }
}

/** A long run is slow to replay. */
function costOf({ visits, state }: Feature): number {
  return visits * (state.depth + 5)
}
