import type { Bounds, Exploring } from '../lab/exploring.ts'
import type { InvariantViolation } from '../lab/invariant-violation.ts'
import type { Server } from '../lab/participant.ts'
import type { Turn } from '../turn.ts'
import { ClusterStates } from './cluster-states.ts'
import { Inputs } from './inputs.ts'
import { StepChecker } from './step-checker.ts'
import {
  type SearchContext,
  type InternedState,
  type NodeState,
  NodeStates,
} from './node-states.ts'
import { PlainData } from './plain-data.ts'
import { AsyncSteps } from './async-steps.ts'
import { type Move, type OnEnd, Rounds } from './rounds.ts'

export interface SearchInputs {
  readonly exploring: Exploring
  readonly servers: readonly Server[]
  readonly bounds: Bounds
  readonly seed: number
  readonly turn: Turn
  readonly fingerprints: (data: PlainData) => SearchContext['fingerprints']
}

/** A violation, the state from which its round began, and that round. */
interface Finding {
  readonly violation: InvariantViolation
  readonly from: number
  readonly moves: readonly Move[]
}

/** A breadth-first search over rounds. The caller advances it, one state at a time. */
export class Search {
  readonly context: SearchContext
  readonly states: ClusterStates
  /** Every state that this many rounds reach has been checked. The start of the servers is not counted. */
  depth = 0
  finding: Finding | undefined
  readonly #servers: readonly NodeStates[]
  readonly #rounds: Rounds
  /** The ID of each server's state, followed by that of the checker's state. */
  readonly #row: Int32Array
  /** The highest usage of each bound by a round that changed the state. */
  readonly #usedMax: Uint8Array
  /** The state whose rounds are next, and the first state of the next depth. */
  #at = -1
  #depthEnd = 0

  constructor({ exploring, servers, bounds, seed, turn, fingerprints }: SearchInputs) {
    const data = new PlainData()
    const ids = servers.map(({ id }) => id)
    this.context = {
      exploring,
      seed,
      data,
      servers: ids,
      nodes: servers.flatMap(({ id, is }) => (is === 'node' ? [id] : [])),
      inputs: new Inputs(ids, data),
      checker: new StepChecker(exploring, bounds, data),
      asyncSteps: new AsyncSteps(turn),
      fingerprints: fingerprints(data),
      marks: new Set(),
      hidden: new Set(),
      counts: { steps: 0 },
    }
    this.#servers = servers.map((server) => new NodeStates(server, this.context))
    this.#rounds = new Rounds(this.#servers, this.context.checker, bounds)
    this.#row = new Int32Array(servers.length + 1)
    this.#usedMax = new Uint8Array(this.#rounds.boundNames.length)
    this.states = new ClusterStates(this.#row.length, this.#usedMax.length)
  }

  get isExhausted(): boolean {
    return this.#at === this.states.size
  }

  /** The highest usage or level that the search has reached for each bound. */
  get reached(): Bounds {
    const reached = new Map(
      this.#rounds.boundNames.map((name, at) => [name, this.#usedMax[at] ?? 0]),
    )
    for (const { levels, isWithin } of this.context.checker.projections) {
      for (const [name, level] of isWithin ? Object.entries(levels) : []) {
        reached.set(name, Math.max(level, reached.get(name) ?? 0))
      }
    }
    return Object.fromEntries(reached)
  }

  /**
   * Tries all rounds after the next state. `AsyncSteps` may interrupt and repeat this. A large cluster has very
   * many, so `mustEnd` is polled after each, and leaves the state unfinished.
   */
  advance(mustEnd: () => boolean): void {
    let isEnded = false
    const from = this.#at
    const { used, moves } = this.#rounds
    const before = from < 0 ? undefined : this.states.row(from)
    this.#roundsAfter(from, (checkerState) => {
      if (typeof checkerState !== 'number') {
        this.finding = { violation: checkerState, from, moves: [...moves] }
        return true
      }
      isEnded = mustEnd()
      if (isEnded) return true
      const row = this.#rowOf(checkerState)
      if (before !== undefined && areEqual(row, before)) return false
      for (let i = 0; i < used.length; i++) {
        if ((used[i] as number) > (this.#usedMax[i] as number)) this.#usedMax[i] = used[i] as number
      }
      this.states.add(row, used, from)
      return false
    })
    if (isEnded || this.finding !== undefined || ++this.#at < this.#depthEnd) return
    if (from >= 0 && !this.isExhausted) this.depth++
    this.#depthEnd = this.states.size
  }

  /** The rounds that lead to a finding, from the start of the servers on. */
  async pathTo({ from, moves }: Finding): Promise<readonly (readonly Move[])[]> {
    const path = [moves]
    const { states } = this
    const rounds = this.#rounds
    for (let state = from; state >= 0; state = states.parent(state)) {
      const isThere: OnEnd = (checkerState) =>
        typeof checkerState === 'number' &&
        areEqual(this.#rowOf(checkerState), states.row(state)) &&
        areEqual(rounds.used, states.used(state))
      await this.context.asyncSteps.complete(() => this.#roundsAfter(states.parent(state), isThere))
      path.unshift([...rounds.moves])
    }
    return path
  }

  #roundsAfter(state: number, onEnd: OnEnd): void {
    const rounds = this.#rounds
    if (state < 0) return rounds.first(onEnd)
    const row = this.states.row(state)
    for (const [nodeIndex, { interned }] of this.#servers.entries()) {
      rounds.states[nodeIndex] = (interned[row[nodeIndex] as number] as InternedState).state
    }
    rounds.used.set(this.states.used(state))
    rounds.next(row[this.#servers.length] as number, onEnd)
  }

  #rowOf(checkerState: number): Int32Array {
    const row = this.#row
    const servers = this.#servers
    for (let nodeIndex = 0; nodeIndex < servers.length; nodeIndex++) {
      const state = this.#rounds.states[nodeIndex] as NodeState
      row[nodeIndex] = (servers[nodeIndex] as NodeStates).intern(state).number
    }
    row[servers.length] = checkerState
    return row
  }
}

function areEqual(a: ArrayLike<number>, b: ArrayLike<number>): boolean {
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false
  return true
}
