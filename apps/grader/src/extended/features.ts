/**
 * Abstracts a run into features, to tell unusual runs from common ones. They come from the trace alone, so they are
 * the same in every language: what each step received and did, and how the values that the nodes store compare.
 */
import type { Milliseconds, NodeId, TraceEvent } from '@lockstep/process'
import type { Run } from '@lockstep/sim'

/** When and where a run first had a feature. */
export interface Moment {
  readonly atMs: Milliseconds
  readonly node: NodeId
}

/** A coarse feature describes one step alone. A rare one is often a branch that few runs take. */
export interface Feature extends Moment {
  readonly isCoarse: boolean
}

interface NodeState {
  /** The hashes of its current step so far, and of the one before. */
  step: number
  previous: number
  /** The same without the data that it received. */
  outline: number
  effect: number
  atMs: Milliseconds
  starts: number
  unsynced: number
  requests: number
  readonly stored: Map<unknown, readonly unknown[]>
  readonly received: Map<unknown, readonly unknown[]>
}

const leavesMax = 6

/** The features of a run's steps up to its final reads, by their hashes. */
export function featuresOf({ trace, clients }: Run): ReadonlyMap<number, Feature> {
  const reader = new FeatureReader(new Set(clients))
  for (let row = 0; row < trace.length; row++) {
    const event = trace.event(row)
    if (event.kind === 'phase' && event.name === 'final') break
    const isDelivery = event.kind === 'deliver' && event.cause >= 0
    reader.read(event, isDelivery ? trace.event(event.cause).data : event.data)
  }
  return reader.finish()
}

/** When each type of message between servers first arrived, before the heal. */
export function firstDeliveries({ trace, clients, scenario }: Run): readonly Moment[] {
  const firsts = new Map<string, Moment>()
  for (const { kind, name, node = '', peer = '', at } of trace.events()) {
    if (at >= scenario.healMs * 1_000) break
    if (kind === 'deliver' && !firsts.has(name) && !clients.includes(peer))
      firsts.set(name, { node, atMs: at / 1_000 })
  }
  return [...firsts.values()]
}

class FeatureReader {
  readonly #features = new Map<number, Feature>()
  readonly #states = new Map<NodeId, NodeState>()
  readonly #clients: ReadonlySet<NodeId>
  #hasReplied = 0

  constructor(clients: ReadonlySet<NodeId>) {
    this.#clients = clients
  }

  read({ kind, node, peer = '', name, at, value }: TraceEvent, data: unknown): void {
    if (node === undefined || this.#clients.has(node)) return
    const state = this.#stateOf(node)
    if (kind === 'deliver') {
      const leaves = leavesOf(bodyOf(data))
      const isRequest = this.#clients.has(peer)
      const change = isRequest ? 0 : comparison(leaves, state.received.get(name))
      this.#begin(node, state, at, mix(hashOf(name), change))
      state.outline = hashOf(name)
      state.received.set(name, leaves)
      if (isRequest) state.requests++
    } else if (kind === 'fire' || kind === 'sync' || kind === 'crash' || kind === 'start') {
      this.#begin(node, state, at, mix(hashOf(kind), kind === 'crash' ? Math.min(3, value) : 0))
      if (kind !== 'fire') state.unsynced = 0
      if (kind === 'crash') state.requests = 0
      if (kind === 'start') state.starts++
    } else if (kind === 'send') {
      const body = bodyOf(data)
      this.#addEffect(state, mix(hashOf(name), typeof body === 'boolean' ? Number(body) : 2))
      if (!this.#clients.has(peer)) return
      state.requests--
      this.#hasReplied = 1
      this.#add(node, state, mix(state.step, this.#clusterHash()))
    } else if (kind === 'append' && Array.isArray(data)) {
      const leaves = leavesOf(data[1])
      this.#addEffect(state, comparison(leaves, state.stored.get(data[0])))
      if (state.stored.size < leavesMax || state.stored.has(data[0]))
        state.stored.set(data[0], leaves)
      state.unsynced++
      this.#add(node, state, mix(state.effect, this.#clusterHash()))
    }
  }

  finish(): ReadonlyMap<number, Feature> {
    for (const [node, state] of this.#states) this.#begin(node, state, 0, 0)
    return this.#features
  }

  /** Ends a node's step, and begins its next one. */
  #begin(node: NodeId, state: NodeState, at: number, input: number): void {
    const { step, previous, starts, unsynced, requests } = state
    const counts = [starts, unsynced, requests].map((count) => Math.min(2, count))
    this.#add(node, state, counts.reduce(mix, mix(step, this.#hasReplied)))
    this.#add(node, state, mix(previous, step))
    this.#add(node, state, mix(state.outline, this.#hasReplied), true)
    state.previous = step
    state.outline = input
    state.step = input
    state.effect = 0
    state.atMs = at / 1_000
  }

  /** The same message to several nodes is one effect. */
  #addEffect(state: NodeState, effect: number): void {
    if (effect === state.effect) return
    state.step = mix(state.step, effect)
    state.outline = mix(state.outline, effect)
    state.effect = effect
  }

  /** For each stored field, how many different values the nodes have, and whether a majority has a truthy one. */
  #clusterHash(): number {
    const states = [...this.#states.values()]
    const [[name, fields] = []] = states
      .flatMap(({ stored }) => [...stored])
      .sort((a, b) => b[1].length - a[1].length)
    let hash = mix(this.#hasReplied, Math.min(2, states.filter((one) => one.unsynced > 0).length))
    for (const at of fields?.keys() ?? []) {
      const values = states.map(({ stored }) => stored.get(name)?.[at]).filter(Boolean)
      hash = mix(
        mix(hash, Math.min(3, new Set(values).size)),
        Number(2 * values.length > states.length),
      )
    }
    return hash
  }

  #add(node: NodeId, { atMs }: NodeState, feature: number, isCoarse = false): void {
    if (!this.#features.has(feature)) this.#features.set(feature, { atMs, node, isCoarse })
  }

  #stateOf(node: NodeId): NodeState {
    const known = this.#states.get(node)
    if (known !== undefined) return known
    const counts = {
      step: 0,
      previous: 0,
      outline: 0,
      effect: 0,
      atMs: 0,
      starts: 0,
      unsynced: 0,
      requests: 0,
    }
    const state = { ...counts, stored: new Map(), received: new Map() }
    this.#states.set(node, state)
    return state
  }
}

function bodyOf(message: unknown): unknown {
  return typeof message === 'object' && message !== null && 'body' in message ? message.body : null
}

/** The first few primitives in some data. A list counts as its length. */
function leavesOf(data: unknown, leaves: unknown[] = []): readonly unknown[] {
  if (leaves.length >= leavesMax) return leaves
  if (Array.isArray(data)) leaves.push(data.length)
  else if (typeof data !== 'object' || data === null) leaves.push(data)
  else for (const inner of Object.values(data)) leavesOf(inner, leaves)
  return leaves
}

/** Which kinds of change the fields have: none, to a falsy value, up, down, or another. */
function comparison(now: readonly unknown[], before: readonly unknown[] = []): number {
  let changes = 0
  for (const [at, value] of now.entries()) {
    const old = before[at]
    if (value === old) changes |= 1
    else if (!value) changes |= 2
    else if (typeof value === 'number') changes |= typeof old === 'number' && value < old ? 4 : 8
    else changes |= old ? 16 : 32
  }
  return changes
}

function mix(hash: number, value: number): number {
  return (Math.imul(hash ^ (hash >>> 15), 0x2c1b_3c6d) + value + 1) & 0x3fff_ffff
}

function hashOf(text: string): number {
  let hash = 0
  for (let at = 0; at < text.length; at++) hash = mix(hash, text.charCodeAt(at))
  return hash
}
