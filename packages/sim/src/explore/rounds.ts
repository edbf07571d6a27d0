/**
 * The rounds that can follow a state of the cluster.
 *
 * A round is one stimulus and a group of servers that then exchange messages until none is left. Messages
 * arrive in the order in which they were sent, and those to other servers are lost. Whether a server belongs
 * to the group is decided when the first message would reach it. Each deviation has a bound:
 *
 * | bound | deviation |
 * |---|---|
 * | `partitions` | the group leaves out a server |
 * | `cuts` | the round ends early, and the messages in flight are lost |
 * | `overlaps` | the round ends early, and the messages in flight are held |
 * | `delays` | one message is held, or lost on a link that keeps its order, and the round goes on |
 * | `duplicates` | one message arrives, and a copy of it is held |
 * | `stalls` | from any sync on, a disk does not sync for the rest of the round |
 * | `partialWrites` | a server crashes before any sync, and keeps any prefix of its unsynced writes |
 *
 * The arrival of held messages is the stimulus of a later round, which may never come. A server's messages to
 * itself arrive at once, as in the simulator.
 */
import type { Bounds, SetupEvent } from '../lab/exploring.ts'
import type { InvariantViolation } from '../lab/invariant-violation.ts'
import { EventCounts } from './event-counts.ts'
import { ExploreError } from './explore-error.ts'
import { type Batch, HeldMessages } from './held-messages.ts'
import type { Input } from './inputs.ts'
import { Levels } from './levels.ts'
import { allSyncs, type NodeState, type NodeStates, type Stimulus } from './node-states.ts'
import { boundOf, type StepChecker } from './step-checker.ts'

/** One input of a round, and the state to which it led. */
export interface Move {
  readonly input: Input
  readonly to: NodeState
}

/**
 * Called at the end of each round, whose state is in the fields of `Rounds`. `checkerState` is the ID of the
 * checker's state, or a violation. Returns `true` to stop.
 */
export type OnEnd = (checkerState: number | InvariantViolation) => boolean

const deviations = [
  'partitions',
  'cuts',
  'overlaps',
  'delays',
  'duplicates',
  'stalls',
  'partialWrites',
] as const

/** A deviation in a round, and the input that it affects first. */
export interface Deviation {
  readonly is: (typeof deviations)[number]
  readonly input: Input
}

/** What happened in a round. */
export interface Round {
  readonly moves: readonly Move[]
  readonly deviations: readonly Deviation[]
}

/** The maximum number of inputs in one round. */
const movesMax = 500

export class Rounds {
  /** The state of each server. */
  readonly states: NodeState[] = []
  /** How much of each bound is used, in the order of `boundNames`. */
  readonly used: Uint8Array
  readonly boundNames: readonly string[]
  readonly levels: Levels
  readonly happened: EventCounts = new EventCounts()
  /** The ID of the held messages. */
  held = 0
  readonly #servers: readonly NodeStates[]
  readonly #checker: StepChecker
  readonly #heldMessages: HeldMessages
  readonly #bounds: Bounds
  readonly #limits: readonly number[]
  /** The index of each deviation's bound. */
  readonly #bound: Readonly<Record<(typeof deviations)[number], number>>
  readonly #moves: Move[] = []
  readonly #deviations: Deviation[] = []
  readonly #queue: Input[] = []
  #onEnd: OnEnd = () => true
  #mayDeviate = true
  /** Whether a client's request has caused this round's messages. */
  #isOfRequest = false
  /** The types that a round of the setup loses, and whether it has lost a message of each. */
  #lostTypes: Map<string, boolean> | undefined
  /** Sets of servers, as bits: those in the group, those outside of it, and those whose disks stall. */
  #inside = 0
  #outside = 0
  #stalled = 0

  constructor(
    servers: readonly NodeStates[],
    checker: StepChecker,
    bounds: Bounds,
    isFifo: boolean,
  ) {
    this.#servers = servers
    this.#checker = checker
    this.#heldMessages = new HeldMessages(isFifo)
    this.#bounds = bounds
    this.levels = new Levels(bounds)
    this.boundNames = Object.keys(bounds)
    this.#limits = Object.values(bounds)
    this.used = new Uint8Array(this.boundNames.length)
    const indexes = deviations.map((name) => [name, this.boundNames.indexOf(name)])
    this.#bound = Object.fromEntries(indexes) as Record<(typeof deviations)[number], number>
  }

  /** The round so far. */
  get round(): Round {
    return { moves: [...this.#moves], deviations: [...this.#deviations] }
  }

  /** The rounds in which all servers start. */
  first(onEnd: OnEnd, mayDeviate: boolean): void {
    this.#begin(onEnd, mayDeviate, 0)
    this.used.fill(0)
    this.states.length = 0
    this.#queue.push(...this.#servers.map(({ start }) => start))
    this.#deliverFrom(0, 0)
  }

  /** The one round of the setup that this event begins, if it can happen as described after `states`. */
  setUp(
    { without = [], losing = [], ...event }: SetupEvent,
    checkerState: number,
    onEnd: OnEnd,
  ): void {
    const lostTypes = new Map(losing.map((type) => [type, false]))
    const isAsDescribed = (): boolean => [...lostTypes.values()].every(Boolean)
    this.#begin(
      (result) => (typeof result !== 'number' || isAsDescribed()) && onEnd(result),
      false,
      0,
    )
    this.#lostTypes = lostTypes
    for (const [nodeIndex, { input }] of this.states.entries())
      if (without.includes(input.event.node)) this.#outside |= 1 << nodeIndex
    const stimulus = this.states
      .flatMap((state) => state.interned?.stimuli ?? [])
      .find(({ input }) =>
        Object.entries(event).every(([key, value]) => Reflect.get(input.event, key) === value),
      )
    if (stimulus !== undefined) this.#tryInput(stimulus.input, 0, checkerState)
  }

  /** The rounds after `states`, which must be interned ones, with `used` as it stands. */
  next(held: number, checkerState: number, onEnd: OnEnd): void {
    this.#begin(onEnd, true, held)
    for (let nodeIndex = 0; nodeIndex < this.#servers.length; nodeIndex++) {
      for (const stimulus of this.states[nodeIndex]?.interned?.stimuli ?? [])
        if (this.#stimulate(stimulus, checkerState)) return
    }
    for (const batch of this.#heldMessages.batchesOf(held)) {
      this.#begin(onEnd, true, this.#heldMessages.without(held, batch))
      if (this.#release(batch, checkerState)) return
    }
  }

  #stimulate(stimulus: Stimulus, checkerState: number): boolean {
    const { input, counts } = stimulus
    const bound = counts === undefined ? -1 : this.boundNames.indexOf(counts)
    if (counts !== undefined && (this.used[bound] ?? 0) >= boundOf(this.#bounds, counts))
      return false
    const from = this.states[input.nodeIndex] as NodeState
    const to = (this.#servers[input.nodeIndex] as NodeStates).after(from, input, allSyncs)
    if (!this.#isBeyond(to))
      this.happened.addStimulus(stimulus, from, to, this.#heldMessages.batchesOf(this.held))
    this.#isOfRequest = input.event.do === 'request'
    this.#inside = 1 << input.nodeIndex
    this.#use(bound, 1)
    if (this.#tryInput(input, 0, checkerState)) return true
    this.#use(bound, -1)
    return false
  }

  #release({ messages, isCopy, isOfRequest }: Batch, checkerState: number): boolean {
    const onEnd = this.#onEnd
    this.#isOfRequest = isOfRequest
    this.#queue.push(...messages)
    this.#onEnd = (result) => {
      // A round in which none of them arrives would only forget messages.
      if (this.#moves.length === 0) return false
      this.happened.add(isCopy ? 'duplicates' : 'delays')
      return onEnd(result)
    }
    return this.#deliverFrom(0, checkerState)
  }

  #begin(onEnd: OnEnd, mayDeviate: boolean, held: number): void {
    this.#onEnd = onEnd
    this.#mayDeviate = mayDeviate
    this.#lostTypes = undefined
    this.#isOfRequest = false
    this.held = held
    this.#moves.length = 0
    this.#deviations.length = 0
    this.#queue.length = 0
    this.#inside = 0
    this.#outside = 0
    this.#stalled = 0
  }

  #use(bound: number, amount: number): void {
    if (bound >= 0 && this.#limits[bound] !== Infinity)
      this.used[bound] = (this.used[bound] as number) + amount
  }

  #mayUse(is: Deviation['is']): boolean {
    const bound = this.#bound[is]
    return this.#mayDeviate && (this.used[bound] as number) < (this.#limits[bound] as number)
  }

  #isBeyond({ is, look }: NodeState): boolean {
    return is === 'beyond' || !this.levels.admits(look)
  }

  #isReachable({ nodeIndex, message }: Input): boolean {
    const type = message?.type ?? ''
    if (this.#lostTypes?.has(type) !== true)
      return (this.#outside & (1 << nodeIndex)) === 0 && this.states[nodeIndex]?.is === 'up'
    this.#lostTypes.set(type, true)
    return false
  }

  /** Continues with the input at `head` of the queue. Like the methods below, returns `true` to stop. */
  #deliverFrom(head: number, checkerState: number): boolean {
    const input = this.#queue[head]
    if (input === undefined) return this.#onEnd(checkerState)
    const isLocal = isToItself(input) && this.states[input.nodeIndex]?.is === 'up'
    if (isLocal || input.event.do === 'start') return this.#tryInput(input, head + 1, checkerState)
    if (!this.#isReachable(input)) return this.#deliverFrom(head + 1, checkerState)
    if (this.#heldMessages.mustWait(this.held, input))
      return this.#holding([input], () => this.#deliverFrom(head + 1, checkerState))
    const bit = 1 << input.nodeIndex
    if ((this.#inside & bit) !== 0) {
      if (this.#deliver(input, head, checkerState)) return true
      if (this.#mayUse('cuts') && this.#deviate('cuts', input, () => this.#onEnd(checkerState)))
        return true
    } else {
      this.#inside ^= bit
      if (this.#deliver(input, head, checkerState)) return true
      this.#inside ^= bit
      if (this.#leaveOut(input, head, checkerState)) return true
    }
    return this.#holdBack(input, head, checkerState)
  }

  #deliver(input: Input, head: number, checkerState: number): boolean {
    if (this.#tryInput(input, head + 1, checkerState)) return true
    return (
      this.#mayUse('duplicates') &&
      this.#deviate('duplicates', input, () =>
        this.#holding([input], () => this.#tryInput(input, head + 1, checkerState), true),
      )
    )
  }

  #leaveOut(input: Input, head: number, checkerState: number): boolean {
    const outside = this.#outside
    const proceed = (): boolean => {
      this.#outside |= 1 << input.nodeIndex
      if (this.#deliverFrom(head + 1, checkerState)) return true
      this.#outside = outside
      return false
    }
    // A round counts as one partition, however many servers it leaves out.
    if (outside !== 0) return this.#mayDeviate && proceed()
    return this.#mayUse('partitions') && this.#deviate('partitions', input, proceed)
  }

  /** Holds the message at `head` alone, and then together with all after it. */
  #holdBack(input: Input, head: number, checkerState: number): boolean {
    if (this.#mayUse('delays')) {
      const skip = (): boolean => this.#deliverFrom(head + 1, checkerState)
      // A message that is held for ever is lost, but on a link that keeps its order it would block the later ones.
      const delay = (): boolean =>
        this.#holding([input], skip) || (this.#heldMessages.isFifo && skip())
      if (this.#deviate('delays', input, delay)) return true
    }
    if (!this.#mayUse('overlaps')) return false
    const inFlight = this.#queue.slice(head).filter((one) => this.#isReachable(one))
    return this.#deviate('overlaps', input, () =>
      this.#holding(inFlight, () => this.#onEnd(checkerState)),
    )
  }

  #deviate(is: Deviation['is'], input: Input, proceed: () => boolean): boolean {
    const isHolding = is === 'overlaps' || is === 'delays' || is === 'duplicates'
    if (!isHolding) this.happened.add(is)
    this.#use(this.#bound[is], 1)
    this.#deviations.push({ is, input })
    if (proceed()) return true
    this.#deviations.pop()
    this.#use(this.#bound[is], -1)
    return false
  }

  #holding(messages: readonly Input[], proceed: () => boolean, isCopy = false): boolean {
    const { held } = this
    this.held = this.#heldMessages.with(held, { messages, isCopy, isOfRequest: this.#isOfRequest })
    if (proceed()) return true
    this.held = held
    return false
  }

  /** Gives a server an input: with a disk that works, and then with a stall or a crash before each sync. */
  #tryInput(input: Input, head: number, checkerState: number): boolean {
    const server = this.#servers[input.nodeIndex] as NodeStates
    const from = this.states[input.nodeIndex]
    const isStalled = (this.#stalled & (1 << input.nodeIndex)) !== 0
    const to = server.after(from, input, isStalled ? 0 : allSyncs)
    if (this.#move(input, to, head, checkerState)) return true
    if (isStalled) return this.#crashBeforeSync(input, to, head, checkerState)
    if (!this.#mayUse('stalls') && !this.#mayUse('partialWrites')) return false
    for (let syncs = 0; syncs < to.syncs; syncs++) {
      const unsynced = server.after(from, input, syncs)
      if (this.#stall(input, unsynced, head, checkerState)) return true
      if (this.#crashBeforeSync(input, unsynced, head, checkerState)) return true
    }
    return false
  }

  #stall(input: Input, to: NodeState, head: number, checkerState: number): boolean {
    if (!this.#mayUse('stalls')) return false
    const bit = 1 << input.nodeIndex
    this.#stalled ^= bit
    if (this.#deviate('stalls', input, () => this.#move(input, to, head, checkerState))) return true
    this.#stalled ^= bit
    return false
  }

  #crashBeforeSync(input: Input, to: NodeState, head: number, checkerState: number): boolean {
    const isPossible = to.unsynced > 0 && to.is === 'up' && !this.#isBeyond(to)
    if (!isPossible || !this.#mayUse('partialWrites')) return false
    const server = this.#servers[input.nodeIndex] as NodeStates
    return this.#deviate('partialWrites', input, () => {
      for (let kept = 0; kept <= to.unsynced; kept++)
        if (this.#move(input, to, head, checkerState, server.crash(kept))) return true
      return false
    })
  }

  /** Takes a step, and then continues with `crash` if there is one, or else with the queue. */
  #move(input: Input, to: NodeState, head: number, before: number, crash?: Input): boolean {
    if (this.#isBeyond(to)) {
      if (input.event.do === 'start')
        throw new ExploreError('bad-search', 'A node exceeds the bounds when it starts.')
      // A stimulus that would exceed a bound does not happen, and such a message is lost.
      return input.event.do === 'deliver' && this.#deliverFrom(head, before)
    }
    if (this.#moves.push({ input, to }) > movesMax) {
      const text = `The nodes are not quiet after ${movesMax} messages. Give the lab a level that bounds this.`
      throw new ExploreError('bad-search', text)
    }
    const { states } = this
    const from = states[input.nodeIndex] as NodeState
    const queue = this.#queue
    const queued = queue.length
    const checkerState = this.#check(before, to)
    states[input.nodeIndex] = to.interned?.state ?? to
    let ownFrom = head
    while (isToItself(queue[ownFrom])) ownFrom++
    let own = 0
    for (const sent of to.sends) {
      if (!isToItself(sent)) queue.push(sent)
      else if (crash === undefined) queue.splice(ownFrom + own++, 0, sent)
    }
    if (this.#proceed(head, checkerState, crash)) return true
    if (own > 0) queue.splice(ownFrom, own)
    while (queue.length > queued) queue.pop()
    states[input.nodeIndex] = from
    this.#moves.pop()
    return false
  }

  #proceed(head: number, checkerState: number | InvariantViolation, crash?: Input): boolean {
    if (typeof checkerState !== 'number') return this.#onEnd(checkerState)
    if (crash === undefined) return this.#deliverFrom(head, checkerState)
    const server = this.#servers[crash.nodeIndex] as NodeStates
    const restarted = server.after(this.states[crash.nodeIndex], crash, allSyncs)
    return this.#move(crash, restarted, head, checkerState)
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

function isToItself(input: Input | undefined): boolean {
  return input?.event.do === 'deliver' && input.event.from === input.event.node
}
