/**
 * The rounds that can follow a state of the cluster.
 *
 * A round is one stimulus and a group of servers that then exchange messages until none is left. Messages
 * arrive in the order in which they were sent, and those to other servers are lost. Whether a server belongs
 * to the group is decided when the first message would reach it. Two bounds allow deviations: `cuts` lose all
 * messages from some point on, and `stalls` keep a disk from syncing for the rest of the round.
 */
import type { Bounds } from '../lab/exploring.ts'
import type { InvariantViolation } from '../lab/invariant-violation.ts'
import { ExploreError } from './explore-error.ts'
import type { Input } from './inputs.ts'
import { boundOf, type StepChecker } from './step-checker.ts'
import type { NodeState, NodeStates } from './node-states.ts'

/** One input of a round, and the state to which it led. */
export interface Move {
  readonly input: Input
  readonly to: NodeState
}

/**
 * Called at the end of each round, whose state is in the arrays of `Rounds`. `checkerState` is the ID of the
 * checker's state, or a violation. Returns `true` to stop.
 */
export type OnEnd = (checkerState: number | InvariantViolation) => boolean

/** The maximum number of inputs in one round. */
const movesMax = 500

export class Rounds {
  /** The state of each server. */
  readonly states: NodeState[] = []
  /** How much of each bound is used, in the order of `boundNames`. */
  readonly used: Uint8Array
  readonly boundNames: readonly string[]
  /** The round so far. */
  readonly moves: Move[] = []
  readonly #servers: readonly NodeStates[]
  readonly #checker: StepChecker
  readonly #bounds: Bounds
  readonly #limits: readonly number[]
  readonly #cuts: number
  readonly #stalls: number
  readonly #queue: Input[] = []
  #onEnd: OnEnd = () => true
  /** Sets of servers, as bits: those in the group, those outside of it, and those whose disks stall. */
  #inside = 0
  #outside = 0
  #stalled = 0

  constructor(servers: readonly NodeStates[], checker: StepChecker, bounds: Bounds) {
    this.#servers = servers
    this.#checker = checker
    this.#bounds = bounds
    this.boundNames = Object.keys(bounds)
    this.#limits = Object.values(bounds)
    this.used = new Uint8Array(this.boundNames.length)
    this.#cuts = this.boundNames.indexOf('cuts')
    this.#stalls = this.boundNames.indexOf('stalls')
  }

  /** The rounds in which all servers start. */
  first(onEnd: OnEnd): void {
    this.#begin(onEnd)
    this.used.fill(0)
    let checkerState: number | InvariantViolation = 0
    for (const [nodeIndex, server] of this.#servers.entries()) {
      const to = server.first(false)
      if (to.is === 'beyond')
        throw new ExploreError('bad-search', 'A node exceeds the bounds when it starts.')
      this.states[nodeIndex] = to
      this.moves.push({ input: to.input, to })
      this.#queue.push(...to.sends)
      if (typeof checkerState === 'number') checkerState = this.#check(checkerState, to)
    }
    if (typeof checkerState === 'number') this.#deliverFrom(0, checkerState)
    else onEnd(checkerState)
  }

  /** The rounds after `states`, which must be interned ones, with `used` as it stands. */
  next(checkerState: number, onEnd: OnEnd): void {
    this.#begin(onEnd)
    for (let nodeIndex = 0; nodeIndex < this.#servers.length; nodeIndex++) {
      for (const { input, counts } of this.states[nodeIndex]?.interned?.stimuli ?? []) {
        const bound = counts === undefined ? -1 : this.boundNames.indexOf(counts)
        if (counts !== undefined && (this.used[bound] ?? 0) >= boundOf(this.#bounds, counts))
          continue
        this.#inside = 1 << nodeIndex
        this.#use(bound, 1)
        if (this.#tryInput(input, 0, checkerState)) return
        this.#use(bound, -1)
      }
    }
  }

  #begin(onEnd: OnEnd): void {
    this.#onEnd = onEnd
    this.moves.length = 0
    this.#queue.length = 0
    this.#inside = 0
    this.#outside = 0
    this.#stalled = 0
  }

  #use(bound: number, amount: number): void {
    if (bound >= 0 && this.#limits[bound] !== Infinity)
      this.used[bound] = (this.used[bound] as number) + amount
  }

  #hasLeft(bound: number): boolean {
    return (this.used[bound] as number) < (this.#limits[bound] as number)
  }

  /** Continues with the message at `head` of the queue. Like the methods below, returns `true` to stop. */
  #deliverFrom(head: number, checkerState: number): boolean {
    const input = this.#queue[head]
    if (input === undefined) return this.#onEnd(checkerState)
    const bit = 1 << input.nodeIndex
    if ((this.#outside & bit) !== 0 || this.states[input.nodeIndex]?.is !== 'up') {
      return this.#deliverFrom(head + 1, checkerState)
    }
    if ((this.#inside & bit) !== 0)
      return this.#tryInput(input, head + 1, checkerState) || this.#cut(checkerState)
    this.#inside ^= bit
    if (this.#tryInput(input, head + 1, checkerState)) return true
    this.#inside ^= bit
    this.#outside ^= bit
    if (this.#deliverFrom(head + 1, checkerState)) return true
    this.#outside ^= bit
    return false
  }

  #cut(checkerState: number): boolean {
    if (!this.#hasLeft(this.#cuts)) return false
    this.#use(this.#cuts, 1)
    if (this.#onEnd(checkerState)) return true
    this.#use(this.#cuts, -1)
    return false
  }

  /** Gives a server an input, with a disk that works and with one that begins to stall. */
  #tryInput(input: Input, head: number, checkerState: number): boolean {
    const server = this.#servers[input.nodeIndex] as NodeStates
    const from = this.states[input.nodeIndex] as NodeState
    const bit = 1 << input.nodeIndex
    const to = server.after(from, input, (this.#stalled & bit) !== 0)
    if (this.#move(input, to, head, checkerState)) return true
    if (to.syncs === 0 || !this.#hasLeft(this.#stalls)) return false
    this.#stalled ^= bit
    this.#use(this.#stalls, 1)
    if (this.#move(input, server.after(from, input, true), head, checkerState)) return true
    this.#use(this.#stalls, -1)
    this.#stalled ^= bit
    return false
  }

  #move(input: Input, to: NodeState, head: number, before: number): boolean {
    // A stimulus that would exceed a bound does not happen, and such a message is lost.
    if (to.is === 'beyond') return head > 0 && this.#deliverFrom(head, before)
    if (this.moves.push({ input, to }) > movesMax) {
      const text = `The nodes are not quiet after ${movesMax} messages. Give the lab a level that bounds this.`
      throw new ExploreError('bad-search', text)
    }
    const { states } = this
    const queue = this.#queue
    const from = states[input.nodeIndex] as NodeState
    const queued = queue.length
    const checkerState = this.#check(before, to)
    // A state with cached successors is not replaced by its interned equal, so that a round always takes the
    // same path.
    states[input.nodeIndex] = (to.next === undefined ? to.interned?.state : to) ?? to
    for (const sent of to.sends) queue.push(sent)
    if (
      typeof checkerState === 'number'
        ? this.#deliverFrom(head, checkerState)
        : this.#onEnd(checkerState)
    )
      return true
    while (queue.length > queued) queue.pop()
    states[input.nodeIndex] = from
    this.moves.pop()
    return false
  }

  #check(before: number, { observations, thrown }: NodeState): number | InvariantViolation {
    let checkerState = before
    for (const cachedObservation of observations) {
      const result = this.#checker.judge(checkerState, cachedObservation)
      if (typeof result !== 'number') return result
      checkerState = result
    }
    return thrown ?? checkerState
  }
}
