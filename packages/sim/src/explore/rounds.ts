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
import { EndlessRoundError, movesMax } from './endless-round.ts'
import { ExploreError } from './explore-error.ts'
import type { Batch, HeldMessages } from './held-messages.ts'
import type { Input } from './inputs.ts'
import { Levels } from './levels.ts'
import { allSyncs, type NodeState, type NodeStates, type Stimulus } from './node-states.ts'
import {
  type Deviation,
  type FaultChooser,
  type MessageFault,
  messageFaults,
  type Move,
  type Round,
} from './round.ts'
import type { StepCache } from './step-caches.ts'
import { boundOf, type StepChecker } from './step-checker.ts'

/**
 * Called at the end of each round, whose state is in the fields of `Rounds`. `checkerState` is the ID of the
 * checker's state, or a violation. Returns `true` to stop.
 */
export type OnEnd = (checkerState: number | InvariantViolation) => boolean

export class Rounds {
  /** The state of each server. */
  readonly states: NodeState[] = []
  /** How much of each bound is used, in the order of `boundNames`. */
  readonly used: Uint8Array
  /**
   * How often each kind of event has had an effect, in the same order, since the caller cleared this. A held message
   * counts when it arrives, and an overlap when a server acts on the second request.
   */
  readonly happened: Uint32Array
  readonly boundNames: readonly string[]
  readonly levels: Levels
  /** The ID of the held messages. */
  held = 0
  readonly #servers: readonly NodeStates[]
  readonly #checker: StepChecker
  readonly #heldMessages: HeldMessages
  readonly #bounds: Bounds
  readonly #limits: readonly number[]
  /** The index of each deviation's bound. */
  readonly #bound: Readonly<Record<Deviation['is'], number>>
  readonly #moves: Move[] = []
  readonly #deviations: Deviation[] = []
  readonly #queue: Input[] = []
  #onEnd: OnEnd = () => true
  #mayDeviate = true
  #stimulus: Stimulus | undefined
  #isOfRequest = false
  /** Without one, every deviation is tried. */
  #chooser: FaultChooser | undefined
  /** The types that a round of the setup loses, and whether it has lost a message of each. */
  #lostTypes: Map<string, boolean> | undefined
  /** Sets of servers, as bits: those in the group, those outside of it, and those whose disks stall. */
  #inside = 0
  #outside = 0
  #stalled = 0

  constructor({ servers, context }: StepCache, bounds: Bounds) {
    this.#servers = servers
    this.#checker = context.checker
    this.#heldMessages = context.heldMessages
    this.#bounds = bounds
    this.levels = new Levels(bounds)
    this.boundNames = Object.keys(bounds)
    this.#limits = Object.values(bounds)
    this.used = new Uint8Array(this.boundNames.length)
    this.happened = new Uint32Array(this.boundNames.length)
    const indexes = [...messageFaults, 'stalls', 'partialWrites'].map((name) => [
      name,
      this.boundNames.indexOf(name),
    ])
    this.#bound = Object.fromEntries(indexes) as Record<Deviation['is'], number>
  }

  /** The round so far. */
  get round(): Round {
    return { stimulus: this.#stimulus, moves: [...this.#moves], deviations: [...this.#deviations] }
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
        if (this.allows(stimulus) && this.#stimulate(stimulus, checkerState)) return
    }
    for (const batch of this.#heldMessages.batchesOf(held)) {
      this.#begin(onEnd, true, held)
      if (this.#release(batch, checkerState)) return
    }
  }

  /** Like `next`, but plays one round, and returns how it ended; `undefined` if nothing happened. */
  play(
    first: Stimulus | Batch,
    held: number,
    checkerState: number,
    chooser: FaultChooser,
  ): number | InvariantViolation | undefined {
    let ended: number | InvariantViolation | undefined
    const onEnd: OnEnd = (result) => {
      ended = result
      return true
    }
    this.#begin(onEnd, true, held)
    this.#chooser = chooser
    if ('messages' in first) this.#release(first, checkerState)
    else this.#stimulate(first, checkerState)
    return ended
  }

  /** Whether the bound that counts a stimulus has room for it. */
  allows({ counts }: Stimulus): boolean {
    if (counts === undefined) return true
    return (this.used[this.boundNames.indexOf(counts)] ?? 0) < boundOf(this.#bounds, counts)
  }

  #stimulate(stimulus: Stimulus, checkerState: number): boolean {
    const { input, counts } = stimulus
    const bound = counts === undefined ? -1 : this.boundNames.indexOf(counts)
    this.#stimulus = stimulus
    this.#isOfRequest = input.event.do === 'request'
    this.#inside = 1 << input.nodeIndex
    if (bound >= 0) this.#countStimulus(input, bound)
    this.#use(bound, 1)
    if (this.#tryInput(input, 0, checkerState)) return true
    this.#use(bound, -1)
    return false
  }

  #countStimulus(input: Input, bound: number): void {
    const from = this.states[input.nodeIndex]
    const to = (this.#servers[input.nodeIndex] as NodeStates).after(from, input, allSyncs)
    const isVisible =
      to.sends.length > 0 ||
      to.syncs > 0 ||
      to.look !== from?.look ||
      to.observations.some(({ observation }) => observation.replies.length > 0)
    if (this.#isBeyond(to) || (!isVisible && to.interned?.state === from)) return
    // A server may drop a request, and only note that it did.
    if (isVisible || !this.#isOfRequest) this.#count(bound)
    const held = this.#heldMessages.batchesOf(this.held)
    if (this.#isOfRequest && held.some(({ isOfRequest, isCopy }) => isOfRequest && !isCopy))
      this.#count(this.#bound.overlaps)
  }

  #release(batch: Batch, checkerState: number): boolean {
    const onEnd = this.#onEnd
    this.held = this.#heldMessages.without(this.held, batch)
    this.#stimulus = { input: batch.messages[0] as Input, counts: undefined }
    this.#isOfRequest = batch.isOfRequest
    this.#queue.push(...batch.messages)
    this.#onEnd = (result) => {
      // A round in which none of them arrives would only forget messages.
      if (this.#moves.length === 0) return false
      this.#count(batch.isCopy ? this.#bound.duplicates : this.#bound.delays)
      return onEnd(result)
    }
    return this.#deliverFrom(0, checkerState)
  }

  #count(bound: number): void {
    this.happened[bound] = (this.happened[bound] as number) + 1
  }

  #begin(onEnd: OnEnd, mayDeviate: boolean, held: number): void {
    this.#onEnd = onEnd
    this.#mayDeviate = mayDeviate
    this.#lostTypes = undefined
    this.#stimulus = undefined
    this.#isOfRequest = false
    this.#chooser = undefined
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
    if (this.#chooser !== undefined) {
      const fault = this.#chooser.ofMessage(input)
      return fault !== undefined && this.#mayUse(fault)
        ? this.#tryFault(fault, input, head, checkerState)
        : this.#tryInput(input, head + 1, checkerState)
    }
    const inside = this.#inside
    this.#inside |= 1 << input.nodeIndex
    const loss = inside === this.#inside ? 'cuts' : 'partitions'
    if (this.#tryInput(input, head + 1, checkerState)) return true
    if (this.#tryFault('duplicates', input, head, checkerState)) return true
    this.#inside = inside
    return (
      this.#tryFault(loss, input, head, checkerState) ||
      this.#tryFault('delays', input, head, checkerState) ||
      this.#tryFault('overlaps', input, head, checkerState)
    )
  }

  /** Lets a fault hit the message at `head`, if its bound has room. */
  #tryFault(is: MessageFault, input: Input, head: number, checkerState: number): boolean {
    if (is === 'partitions') return this.#leaveOut(input, head, checkerState)
    if (!this.#mayUse(is)) return false
    return this.#deviate(is, input, () => {
      if (is === 'cuts') return this.#onEnd(checkerState)
      if (is === 'duplicates')
        return this.#holding([input], () => this.#tryInput(input, head + 1, checkerState), true)
      if (is === 'overlaps') {
        const inFlight = this.#queue.slice(head).filter((one) => this.#isReachable(one))
        return this.#holding(inFlight, () => this.#onEnd(checkerState))
      }
      const skip = (): boolean => this.#deliverFrom(head + 1, checkerState)
      // A message that is held for ever is lost, but on a link that keeps its order it would block the later ones.
      return this.#holding([input], skip) || (this.#heldMessages.isFifo && skip())
    })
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
    if (outside !== 0) return this.#mayDeviate && this.#deviate('partitions', input, proceed, 0)
    return this.#mayUse('partitions') && this.#deviate('partitions', input, proceed)
  }

  #deviate(is: Deviation['is'], input: Input, proceed: () => boolean, cost = 1): boolean {
    const isHolding = is === 'overlaps' || is === 'delays' || is === 'duplicates'
    if (cost > 0 && !isHolding) this.#count(this.#bound[is])
    this.#use(this.#bound[is], cost)
    this.#deviations.push({ is, input, at: this.#moves.length })
    if (proceed()) return true
    this.#deviations.pop()
    this.#use(this.#bound[is], -cost)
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
    if (this.#chooser !== undefined) return this.#moveAsChosen(input, to, head, checkerState)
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

  #moveAsChosen(input: Input, to: NodeState, head: number, checkerState: number): boolean {
    const fault =
      to.syncs > 0 && to.is === 'up' ? this.#chooser?.ofDisk(input, to.syncs) : undefined
    if (fault === undefined || !this.#mayUse(fault.is))
      return this.#move(input, to, head, checkerState)
    const server = this.#servers[input.nodeIndex] as NodeStates
    const unsynced = server.after(this.states[input.nodeIndex], input, fault.syncs % to.syncs)
    if (fault.is === 'stalls') return this.#stall(input, unsynced, head, checkerState)
    const crash = server.crash(fault.kept % (unsynced.unsynced + 1))
    return this.#deviate(fault.is, input, () =>
      this.#move(input, unsynced, head, checkerState, crash),
    )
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
    if (this.#moves.push({ input, to }) > movesMax) throw new EndlessRoundError()
    const { states } = this
    const from = states[input.nodeIndex] as NodeState
    const queue = this.#queue
    const queued = queue.length
    const checkerState = this.#checker.after(before, to)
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
}

function isToItself(input: Input | undefined): boolean {
  return input?.event.do === 'deliver' && input.event.from === input.event.node
}
