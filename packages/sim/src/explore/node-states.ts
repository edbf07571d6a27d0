/**
 * The states of one server, and the steps between them.
 *
 * A process is a function of its inputs, so each step is computed once. To compute one, the server's inputs
 * since its last start are replayed on a new process: nothing is ever cloned. The states form a tree of
 * inputs. A new state gets its fingerprint while its process is at hand, and states with equal ones become one.
 */
import { type Message, type NodeId, Refusal, unreachable } from '@lockstep/process'
import { messageOf } from '@lockstep/process/async'
import { SimDisk } from '../disk.ts'
import type { Exploring } from '../lab/exploring.ts'
import type { InvariantViolation } from '../lab/invariant-violation.ts'
import { type Server, scheduledClientId } from '../lab/participant.ts'
import { ExploreError } from './explore-error.ts'
import type { Fingerprints } from './fingerprints.ts'
import type { Input, Inputs } from './inputs.ts'
import type { StepChecker, Projection, CachedObservation } from './step-checker.ts'
import { StandaloneNode, type InitialState, type NodeEnvironment } from './standalone-node.ts'
import type { AsyncSteps, Work } from './async-steps.ts'

/** Something that can begin a round, and the bound that counts it. */
export interface Stimulus {
  readonly input: Input
  readonly counts: string | undefined
}

/** A state of a server, and the step that first led to it. */
export interface NodeState {
  /** The previous state, or the incarnation's initial state. */
  readonly from: NodeState | InitialState
  readonly input: Input
  /** How many syncs followed the input. */
  syncs: number
  /** How many writes wait for a sync after the step. */
  unsynced: number
  /** The messages of the step to other servers. */
  sends: readonly Input[]
  observations: readonly CachedObservation[]
  look: Projection | undefined
  /** `down` after a `Refusal`, and `beyond` if the step exceeds a bound. */
  is: 'up' | 'down' | 'beyond'
  thrown: InvariantViolation | undefined
  /** The successor states, keyed by the input and the number of syncs before the disk stalls. */
  next: Map<number, NodeState> | undefined
  interned: InternedState | undefined
}

/** A state within the bounds. Equal ones are the same object. */
export interface InternedState {
  readonly number: number
  readonly state: NodeState
  readonly stimuli: readonly Stimulus[]
}

/** State shared by the servers of a cluster, in all searches of it. */
export interface SearchContext extends NodeEnvironment {
  readonly exploring: Exploring
  readonly servers: readonly NodeId[]
  readonly nodes: readonly NodeId[]
  readonly inputs: Inputs
  readonly checker: StepChecker
  readonly asyncSteps: AsyncSteps
  readonly fingerprints: Pick<Fingerprints, 'of' | 'hidden' | 'learnConstants'> | undefined
  /** Why states had no fingerprint. */
  readonly hidden: Set<string>
  /** How many steps of real code were taken. */
  readonly counts: { steps: number }
}

/** A process that writes after each of this many syncs in a row will never stop. */
const syncsMax = 100
/** The `syncs` of a disk that does not stall. */
export const allSyncs: number = syncsMax + 1
const hiddenMax = 5
const viewsMax = 200
const none: readonly never[] = []

export class NodeStates {
  /** Indexed by `InternedState.number`. */
  readonly interned: InternedState[] = []
  readonly #server: Server
  readonly #context: SearchContext
  readonly #byFingerprint = new Map<string, InternedState>()
  /** The views of the first interned states. */
  readonly #views: string[] = []
  readonly #starts = new Map<number, NodeState>()
  readonly #crashes: Input[] = []
  /** The incarnation that took the last step, and its state. */
  #live: { readonly node: StandaloneNode; readonly state: NodeState } | undefined

  constructor(server: Server, context: SearchContext) {
    this.#server = server
    this.#context = context
  }

  /** The input with which the server starts. */
  get start(): Input {
    return this.#context.inputs.of({ do: 'start', node: this.#server.id })
  }

  /**
   * The state after an input, or without a state after the first start. All that the node writes is synced,
   * unless its disk stalls after `syncs` syncs.
   */
  after(state: NodeState | undefined, input: Input, syncs: number): NodeState {
    const { asyncSteps } = this.#context
    if (state === undefined) {
      const origin = { saved: new SimDisk().saved(), disks: 0, incarnation: 1, clock: 0 }
      return asyncSteps.run(this.#started(origin, syncs))
    }
    const key = input.number * (allSyncs + 1) + syncs
    return state.next?.get(key) ?? asyncSteps.run(this.#after(state, input, syncs, key))
  }

  /** The crash that keeps this many of the unsynced writes. */
  crash(kept: number): Input {
    const event = { do: 'restart', node: this.#server.id, ...(kept > 0 && { kept }) } as const
    return (this.#crashes[kept] ??= this.#context.inputs.of(event))
  }

  *#after(state: NodeState, input: Input, syncs: number, key: number): Work<NodeState> {
    const node = yield* this.#nodeIn(state)
    const { event } = input
    let next: NodeState
    if (event.do === 'restart' || event.do === 'lose-disk') {
      if (event.kept !== undefined) {
        this.#live = undefined
        node.disk.crash(event.kept)
      }
      next = yield* this.#started(node.next(event.do === 'lose-disk'), syncs)
    } else next = yield* this.#record(node, state, input, syncs)
    state.next ??= new Map()
    state.next.set(key, next)
    return next
  }

  *#started(origin: InitialState, syncs: number): Work<NodeState> {
    const key = this.#context.data.numberOf([origin, syncs])
    const known = this.#starts.get(key)
    if (known !== undefined) return known
    const state = yield* this.#record(this.#build(origin), origin, this.start, syncs)
    this.#starts.set(key, state)
    return state
  }

  #build(origin: InitialState): StandaloneNode {
    const { id, build, replacement = build } = this.#server
    this.#live = undefined
    return new StandaloneNode(id, origin.disks === 0 ? build : replacement, origin, this.#context)
  }

  /** An incarnation in that state. */
  *#nodeIn(state: NodeState): Work<StandaloneNode> {
    const live = this.#live
    if (live?.state === state || live?.state.interned?.state === state) return live.node
    const path: NodeState[] = []
    let at: NodeState | InitialState = state
    for (; 'input' in at; at = at.from) path.push(at)
    const node = this.#build(at)
    for (const { input, syncs, is } of path.toReversed()) {
      try {
        for (let step = 0; step <= syncs; step++) {
          this.#step(node, step === 0 ? input : undefined)
          if (node.process.leavesPromises !== true) continue
          yield
          node.process.flush?.()
        }
      } catch (error) {
        if (is === 'down') break
        const text = `${node.id} is not deterministic: the same inputs threw only once (${messageOf(error)}).`
        throw new ExploreError('bad-search', text)
      }
    }
    node.sent = []
    this.#live = { node, state }
    return node
  }

  /** Executes a step for the first time, and records its effects. */
  *#record(
    node: StandaloneNode,
    from: NodeState | InitialState,
    input: Input,
    syncs: number,
  ): Work<NodeState> {
    const state = stateAfter(from, input)
    this.#live = { node, state }
    yield* this.#execute(node, state, syncs)
    if (state.is !== 'beyond') yield* this.#intern(node, state)
    return state
  }

  /** Gives a node its input, and then syncs until nothing is unsynced, or `syncs` times. */
  *#execute(node: StandaloneNode, state: NodeState, syncs: number): Work<void> {
    for (let cause: Input | undefined = state.input; ; cause = undefined) {
      this.#guarded(node, state, cause, () => this.#step(node, cause))
      if (state.is === 'up' && node.process.leavesPromises === true) {
        yield
        this.#guarded(node, state, undefined, () => node.process.flush?.())
      }
      state.unsynced = node.disk.unsynced
      if (state.is !== 'up' || state.syncs === syncs || state.unsynced === 0) return
      if (++state.syncs > syncsMax) {
        throw new ExploreError(
          'bad-search',
          `${node.id} writes again after each of ${syncsMax} syncs.`,
        )
      }
    }
  }

  /** One step of the process. Without an input it is a sync. */
  #step(node: StandaloneNode, input: Input | undefined): void {
    this.#context.counts.steps++
    if (input === undefined) node.sync()
    else applyInput(node, input)
    node.process.flush?.()
  }

  #guarded(
    node: StandaloneNode,
    state: NodeState,
    input: Input | undefined,
    step: () => void,
  ): void {
    try {
      step()
    } catch (error) {
      if (error instanceof ExploreError) throw error
      state.is = 'down'
      const text = `${node.id} threw: ${messageOf(error)}`
      if (!(error instanceof Refusal)) state.thrown = { invariant: 'no process throws', text }
    }
    const { checker } = this.#context
    const replies = this.#takeSent(node, state)
    if (state.is === 'down') return
    const look = checker.project(node.process)
    if (!look.isWithin) state.is = 'beyond'
    const request = input?.event.do === 'request' ? input.message : undefined
    if (look === state.look && request === undefined && replies.length === 0) return
    state.observations = [
      ...state.observations,
      checker.cachedObservation(node.id, [state.look, look], request, replies),
    ]
    state.look = look
  }

  /** Records the messages to servers, and returns those to the client. */
  #takeSent(node: StandaloneNode, state: NodeState): readonly Message[] {
    const { sent, id: from } = node
    if (sent.length === 0) return none
    node.sent = []
    const { inputs, servers } = this.#context
    const sends = sent
      .filter(({ to }) => servers.includes(to))
      .map(({ to, message }) => inputs.of({ do: 'deliver', node: to, from }, message))
    state.sends = state.sends.concat(sends)
    return sent.filter(({ to }) => to === scheduledClientId).map(({ message }) => message)
  }

  *#intern(node: StandaloneNode, state: NodeState): Work<void> {
    const fields = yield* this.#fingerprintOf(node, state)
    const stimuli = this.#stimuliOf(node, state)
    // Requests may depend on how many came before, which the fields do not show.
    const requests = stimuli.filter(({ input }) => input.event.do === 'request')
    const fingerprint = fields && `${fields} ${requests.map(({ input }) => input.number).join()}`
    let interned = fingerprint === undefined ? undefined : this.#byFingerprint.get(fingerprint)
    if (interned === undefined) {
      interned = { number: this.interned.length, state, stimuli }
      this.interned.push(interned)
      if (fingerprint !== undefined) this.#byFingerprint.set(fingerprint, interned)
    }
    if (fingerprint !== undefined && state.is === 'up') this.#audit(node, state, interned)
    state.interned = interned
  }

  /**
   * States with one fingerprint must have the same projection and view. Otherwise the process keeps state
   * outside of itself.
   */
  #audit(
    { id, process }: StandaloneNode,
    { look }: NodeState,
    { number, state }: InternedState,
  ): void {
    const view = number < viewsMax ? viewText(process.view()) : undefined
    const first = view === undefined ? undefined : (this.#views[number] ??= view)
    if (look === state.look && view === first) return
    throw new ExploreError(
      'bad-search',
      `Two states of ${id} have the same fields, but differ in look() or view(). Keep all state in the process.`,
    )
  }

  *#fingerprintOf(node: StandaloneNode, state: NodeState): Work<string | undefined> {
    const { fingerprints, hidden, data } = this.#context
    if (state.is === 'down') return `down ${data.numberOf(node.next(false))}`
    if (fingerprints === undefined) return undefined
    if (node.process.leavesPromises === true) {
      hidden.add('the promises of an async node')
      return undefined
    }
    const fingerprint = fingerprints.of(node)
    const reason = fingerprints.hidden
    const isNewReason = reason !== undefined && !hidden.has(reason) && hidden.size < hiddenMax
    if (this.interned.length > 0 && !isNewReason) return fingerprint
    // A new opaque object may be a constant. Comparing with a second incarnation shows whether it is.
    this.#live = undefined
    const twin = yield* this.#nodeIn(state)
    while (fingerprints.learnConstants(node, twin));
    if (fingerprints.hidden !== undefined) hidden.add(fingerprints.hidden)
    return fingerprints.of(twin)
  }

  #stimuliOf(
    { id: node, process, timers, disk, requests }: StandaloneNode,
    state: NodeState,
  ): readonly Stimulus[] {
    const { exploring, inputs, nodes, servers } = this.#context
    const stimuli: Stimulus[] = []
    const add = (event: Input['event'], counts?: string, message?: Message): void =>
      void stimuli.push({ input: inputs.of(event, message), counts })
    if (state.is === 'up') {
      for (const timer of [...timers].sort()) {
        const { counts, passesMs } = exploring.timer?.(timer, process) ?? {}
        add({ do: 'timeout', node, timer, ...(passesMs !== undefined && { passesMs }) }, counts)
      }
      for (const { name, counts, message } of exploring.requests?.(process, nodes, requests) ??
        []) {
        add({ do: 'request', node, name }, counts, message)
      }
      if (disk.unsynced > 0) add({ do: 'sync', node })
      for (const from of process.hungUp === undefined ? [] : servers) {
        if (from !== node) add({ do: 'hang-up', node, from }, 'hangUps')
      }
    }
    add({ do: 'restart', node }, 'crashes')
    if (this.#server.is === 'node') add({ do: 'lose-disk', node }, 'lostDisks')
    return stimuli
  }
}

function viewText(view: unknown): string {
  return JSON.stringify([view], (_, value: unknown) =>
    typeof value === 'bigint' ? `${value}` : value,
  )
}

function stateAfter(from: NodeState | InitialState, input: Input): NodeState {
  const look = 'input' in from ? from.look : undefined
  const unknown = { thrown: undefined, next: undefined, interned: undefined }
  const effects = { syncs: 0, unsynced: 0, sends: none, observations: none }
  return { from, input, ...effects, look, is: 'up', ...unknown }
}

function applyInput(node: StandaloneNode, { event, message }: Input): void {
  const { process } = node
  switch (event.do) {
    case 'start':
    case 'restart':
    case 'lose-disk':
      return process.start(node.disk.saved())
    case 'deliver':
      return process.receive(event.from, message as Message)
    case 'request':
      node.requests++
      return process.receive(scheduledClientId, message as Message)
    case 'timeout':
      return node.fire(event.timer, event.passesMs ?? 0)
    case 'hang-up':
      return process.hungUp?.(event.from)
    case 'sync':
      return node.sync()
    default:
      return unreachable(event)
  }
}
