import type { Bounds, SetupEvent } from '../lab/exploring.ts'
import type { InvariantViolation } from '../lab/invariant-violation.ts'
import { ClusterStates } from './cluster-states.ts'
import { EventCounts } from './event-counts.ts'
import type { InternedState, NodeState, NodeStates, SearchContext } from './node-states.ts'
import { type OnEnd, type Round, Rounds } from './rounds.ts'
import type { Space } from './space.ts'
import type { StepCache } from './step-caches.ts'

/** A violation, the state from which its round began, and that round. */
interface Finding {
  readonly violation: InvariantViolation
  readonly from: number
  readonly round: Round
}

/** A breadth-first search over rounds. The caller advances it, one state at a time. */
export class Search {
  readonly context: SearchContext
  readonly states: ClusterStates
  /** Every state that this many rounds reach has been checked. The start and the setup are not counted. */
  depth = 0
  finding: Finding | undefined
  readonly #happened = new EventCounts()
  readonly #servers: readonly NodeStates[]
  readonly #rounds: Rounds
  readonly #setup: readonly SetupEvent[] | undefined
  /**
   * The ID of each server's state, of the checker's state and of the held messages. During the setup, the last
   * is minus the number of its rounds that are left.
   */
  readonly #row: Int32Array
  /** The highest usage of each bound by a round that changed the state. */
  readonly #usedMax: Uint8Array
  /** The state whose rounds are next, and the first state of the next depth. */
  #at = -1
  #depthEnd = 0

  constructor(
    { bounds, setup, isFifo }: Pick<Space<unknown, unknown>, 'bounds' | 'setup' | 'isFifo'>,
    { context, servers }: StepCache,
  ) {
    this.context = context
    this.#servers = servers
    this.#setup = setup
    this.#rounds = new Rounds(this.#servers, this.context.checker, bounds, isFifo)
    this.#row = new Int32Array(servers.length + 2)
    this.#usedMax = new Uint8Array(this.#rounds.boundNames.length)
    this.states = new ClusterStates(this.#row.length, this.#usedMax.length)
  }

  get isExhausted(): boolean {
    return this.#at === this.states.size
  }

  /** The first event of the setup that could not happen, once the search is exhausted. */
  get impossibleSetup(): SetupEvent | undefined {
    return this.isExhausted ? this.#setup?.[this.states.size - 1] : undefined
  }

  /** The highest usage or level that the search has reached for each bound. */
  get reached(): Bounds {
    const { boundNames, levels } = this.#rounds
    const highest = (name: string, at: number): number =>
      Math.max(this.#usedMax[at] ?? 0, levels.reached.get(name) ?? 0)
    return Object.fromEntries(boundNames.map((name, at) => [name, highest(name, at)]))
  }

  /** How often each kind of event has had an effect. `nodes` and the levels are no events. */
  get happened(): Readonly<Record<string, number>> {
    const { boundNames, levels } = this.#rounds
    const kinds = boundNames.filter((name) => name !== 'nodes' && !levels.reached.has(name))
    return Object.fromEntries(kinds.map((kind) => [kind, this.#happened.counts.get(kind) ?? 0]))
  }

  /**
   * Tries all rounds after the next state. `AsyncSteps` may interrupt and repeat this. A large cluster has very
   * many, so `mustEnd` is polled after each, and leaves the state unfinished.
   */
  advance(mustEnd: () => boolean): void {
    let isEnded = false
    const from = this.#at
    const { used, happened } = this.#rounds
    // An attempt that was interrupted does not count.
    happened.counts.clear()
    const before = from < 0 ? undefined : this.states.row(from)
    this.#roundsAfter(from, (checkerState) => {
      if (typeof checkerState !== 'number') {
        this.finding = { violation: checkerState, from, round: this.#rounds.round }
        return true
      }
      isEnded = mustEnd()
      if (isEnded) return true
      const row = this.#rowAfter(from, checkerState)
      if (before !== undefined && areEqual(row, before)) return false
      for (let i = 0; i < used.length; i++) {
        if ((used[i] as number) > (this.#usedMax[i] as number)) this.#usedMax[i] = used[i] as number
      }
      this.states.add(row, used, from)
      return false
    })
    for (const [kind, count] of happened.counts) this.#happened.add(kind, count)
    if (isEnded || this.finding !== undefined || ++this.#at < this.#depthEnd) return
    if (from >= (this.#setup?.length ?? 0) && !this.isExhausted) this.depth++
    this.#depthEnd = this.states.size
  }

  /** The rounds that lead to a finding, from the start of the servers on. */
  async pathTo({ from, round }: Finding): Promise<readonly Round[]> {
    const path = [round]
    const { states } = this
    const rounds = this.#rounds
    for (let state = from; state >= 0; state = states.parent(state)) {
      const isThere: OnEnd = (checkerState) =>
        typeof checkerState === 'number' &&
        areEqual(this.#rowAfter(states.parent(state), checkerState), states.row(state)) &&
        areEqual(rounds.used, states.used(state))
      await this.context.asyncSteps.complete(() => this.#roundsAfter(states.parent(state), isThere))
      path.unshift(rounds.round)
    }
    return path
  }

  #roundsAfter(state: number, onEnd: OnEnd): void {
    const rounds = this.#rounds
    if (state < 0) return rounds.first(onEnd, this.#setup === undefined)
    const row = this.states.row(state)
    for (const [nodeIndex, { interned }] of this.#servers.entries()) {
      rounds.states[nodeIndex] = (interned[row[nodeIndex] as number] as InternedState).state
    }
    rounds.used.set(this.states.used(state))
    const checkerState = row[this.#servers.length] as number
    const event = this.#setup?.[state]
    if (event !== undefined) rounds.setUp(event, checkerState, onEnd)
    else rounds.next(row[this.#servers.length + 1] as number, checkerState, onEnd)
  }

  /** The state at the end of a round that began in the state `from`. Each round of the setup adds one state. */
  #rowAfter(from: number, checkerState: number): Int32Array {
    const row = this.#row
    const servers = this.#servers
    for (let nodeIndex = 0; nodeIndex < servers.length; nodeIndex++) {
      const state = this.#rounds.states[nodeIndex] as NodeState
      row[nodeIndex] = (state.interned as InternedState).number
    }
    row[servers.length] = checkerState
    const setupLeft = (this.#setup?.length ?? 0) - from - 1
    row[servers.length + 1] = setupLeft > 0 ? -setupLeft : this.#rounds.held
    return row
  }
}

function areEqual(a: ArrayLike<number>, b: ArrayLike<number>): boolean {
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false
  return true
}
