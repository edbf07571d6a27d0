/**
 * State, nested: a state may contain states, so a common transition is written once, on their parent.
 *
 * ```text
 *   ┌ on ──────────────────────────┐
 *   │  stopped ──play──▶ playing   │──power──▶ off
 *   │     ◀─────stop─────┘         │
 *   └──────────────────────────────┘
 * ```
 *
 * An object is always in one innermost state, named by its path (`on.playing`). An event starts at the
 * innermost state and bubbles up until a state handles it. Entering an outer state enters its initial state.
 * An outer state that `remembers` enters the state that was left last (deep history).
 *
 * | in | event | exits | enters |
 * |---|---|---|---|
 * | `on.playing` | `stop` | `on.playing` | `on.stopped` |
 * | `on.playing` | `power` | `on.playing`, `on` | `off` |
 * | `off` | `power` | `off` | `on`, then `on.stopped`, or `on.playing` if `on` remembers |
 *
 * A transition from a state to itself leaves the state and enters it again.
 *
 * When not to use it: without nesting, use `Machine` of `behavioral/state`, which the compiler checks more
 * closely. A chart has no parallel regions and no timers. Instead, run two instances, and let a clock send
 * events.
 *
 * Lockstep has the idea in `packages/sim/src/node.ts`: a node is down, up or paused. Its process has a role
 * only while the node is not down.
 */
import { isAbsent, isAllowing } from '../callback-results.ts'
import { TransitionRefused } from './state.ts'

/** The states on one level of a chart. Targets of `on` are paths from the root of the chart. */
export interface Region {
  /** The state that is entered first. */
  readonly initial: string
  readonly states: Readonly<Record<string, ChartState>>
}

/** One state. With `initial` and `states` it contains other states. */
export interface ChartState {
  readonly on?: Readonly<Record<string, string>>
  readonly initial?: string
  readonly states?: Readonly<Record<string, ChartState>>
  /** Deep history: whether entering this state returns to the inner state that was left last. */
  readonly remembers?: boolean
}

/** The paths of all states of a chart. */
export type PathOf<N> = N extends { readonly states: infer S }
  ? { [K in keyof S & string]: K | `${K}.${PathOf<S[K]>}` }[keyof S & string]
  : never

/** The events that some state of a chart handles. */
export type ChartEvent<N> =
  | (N extends { readonly on: infer O } ? keyof O & string : never)
  | (N extends { readonly states: infer S }
      ? string extends keyof S
        ? string
        : { [K in keyof S]: ChartEvent<S[K]> }[keyof S]
      : never)

/** A chart whose targets are all paths of the chart, and whose initial states all exist. */
type ValidChart<N, C> = {
  readonly [K in keyof N]: K extends 'on'
    ? { readonly [E in keyof N[K]]: PathOf<C> }
    : K extends 'initial'
      ? keyof (N extends { readonly states: infer S } ? S : never)
      : K extends 'states'
        ? { readonly [S in keyof N[K]]: ValidChart<N[K][S], C> }
        : N[K]
}

type PerPath<C, F> = { readonly [P in PathOf<C>]?: F }
type PerTransition<C, F> = PerPath<C, { readonly [E in ChartEvent<C>]?: F }>

/**
 * Functions that run around a transition.
 *
 * The order is: `guard`, each `exit` from the inside out, `action`, each `entry` from the outside
 * in.
 */
export interface ChartBehaviour<C, Context> {
  /** Allows or refuses a transition. After a refusal, the event bubbles up. Must have no side effects. */
  readonly guard?: PerTransition<C, (context: Context) => boolean>
  readonly exit?: PerPath<C, (context: Context) => void>
  /** Runs before the state changes. If it throws, the transition has not happened. */
  readonly action?: PerTransition<C, (context: Context) => void>
  readonly entry?: PerPath<C, (context: Context) => void>
}

/** The position of an instance as plain data. */
export interface ChartSnapshot {
  readonly state: string
  /** For each state that remembers, the innermost state that was left last. */
  readonly history: Readonly<Record<string, string>>
}

interface StateNode {
  readonly path: string
  readonly parent: StateNode | undefined
  readonly remembers: boolean
  readonly initial: string | undefined
  readonly on: ReadonlyMap<string, string>
}

/** A state and its ancestors, innermost first. */
function withAncestors(node: StateNode): readonly StateNode[] {
  const all: StateNode[] = []
  for (let at: StateNode | undefined = node; at !== undefined; at = at.parent) all.push(at)
  return all
}

/**
 * A chart of nested states.
 *
 * @throws {TransitionRefused} `unknown-state` if a target or an initial state is not in the chart,
 * or if a state with inner states has no initial one.
 *
 * @example
 * ```ts
 * import { Chart } from '@lockstep/patterns/behavioral/nested-state'
 *
 * const player = new Chart({
 *   initial: 'off',
 *   states: {
 *     off: { on: { power: 'on' } },
 *     on: {
 *       on: { power: 'off' },
 *       initial: 'stopped',
 *       remembers: true,
 *       states: { stopped: { on: { play: 'on.playing' } }, playing: { on: { stop: 'on.stopped' } } },
 *     },
 *   },
 * })
 * const instance = player.start(null)
 * const states = (['power', 'play', 'power', 'power'] as const).map((event) => instance.send(event))
 * if (states.join() !== 'on.stopped,on.playing,off,on.playing') throw new Error(states.join())
 * ```
 */
export class Chart<const C extends Region> {
  readonly #nodes = new Map<string, StateNode>()
  readonly #initial: StateNode

  constructor(chart: C & ValidChart<C, C>) {
    this.#add(chart.states, undefined)
    for (const { path, initial, on } of this.#nodes.values()) {
      if (initial !== undefined) this.#node(`${path}.${initial}`)
      for (const target of on.values()) this.#node(target)
    }
    this.#initial = this.#node(chart.initial)
  }

  /** The paths of all states. An outer state comes before its inner states. */
  get states(): readonly PathOf<C>[] {
    return [...this.#nodes.keys()] as PathOf<C>[]
  }

  /** The leaf states that no event sequence reaches, which indicate a bug in the chart. */
  unreachable(): readonly PathOf<C>[] {
    const reached = new Set([this.#innermost(this.#initial)])
    for (const leaf of reached) {
      for (const { on } of withAncestors(leaf)) {
        for (const target of on.values()) reached.add(this.#innermost(this.#node(target)))
      }
    }
    const leaves = [...this.#nodes.values()].filter(({ initial }) => initial === undefined)
    return leaves.filter((leaf) => !reached.has(leaf)).map(({ path }) => path) as PathOf<C>[]
  }

  /**
   * Starts an instance in the initial state, or at a saved snapshot. No hook runs.
   *
   * @throws {TransitionRefused} `unknown-state` if the chart has no such innermost state.
   */
  start<Context>(
    context: Context,
    behaviour: ChartBehaviour<C, Context> = {},
    saved: ChartSnapshot | Standing = { state: this.#innermost(this.#initial).path, history: {} },
  ): ChartInstance<C> {
    const snapshot = 'history' in saved ? saved : { state: saved.state, history: saved.left }
    for (const state of [snapshot.state, ...Object.values(snapshot.history)]) {
      if (this.#node(state).initial === undefined) continue
      throw new TransitionRefused('unknown-state', state, 'it is not an innermost state')
    }
    return new ChartInstance<C>(this.#transitions(context, behaviour), snapshot)
  }

  /** Binds the hooks to a context and returns the functions that check and take transitions. */
  #transitions<Context>(context: Context, behaviour: ChartBehaviour<C, Context>): Transitions {
    const hooks = <F>(all: PerPath<C, F> | undefined): ReadonlyMap<string, F> =>
      new Map(Object.entries(all ?? {}) as [string, F][])
    const perEvent = <F>(all: PerTransition<C, F> | undefined) => {
      const found = Object.entries(all ?? {}).map(
        ([path, each]) => [path, new Map(Object.entries(each ?? {}) as [string, F][])] as const,
      )
      const byPath = new Map(found)
      return (path: string, event: string): F | undefined => byPath.get(path)?.get(event)
    }
    const [guard, action] = [perEvent(behaviour.guard), perEvent(behaviour.action)]
    const [exit, entry] = [hooks(behaviour.exit), hooks(behaviour.entry)]
    const isAllowed = (path: string, event: string): boolean => {
      const own = guard(path, event)
      return isAbsent(own) || isAllowing(own(context))
    }
    const selectTransition = (from: StateNode, event: string): readonly [StateNode, StateNode] => {
      const candidates = withAncestors(from).filter(({ on }) => on.has(event))
      const source = candidates.find(({ path }) => isAllowed(path, event))
      if (source !== undefined) return [source, this.#node(source.on.get(event) ?? '')]
      const code = candidates.length === 0 ? 'undefined' : 'guarded'
      const why =
        code === 'undefined'
          ? 'neither this state nor an outer one handles it'
          : 'a guard refuses it now'
      throw new TransitionRefused(code, from.path, `${event}: ${why}`)
    }
    return {
      may: ({ state }, event) => {
        const candidates = withAncestors(this.#node(state)).filter(({ on }) => on.has(event))
        return candidates.some(({ path }) => isAllowed(path, event))
      },
      take: ({ state, history }, event, commit) => {
        const from = this.#node(state)
        const [source, target] = selectTransition(from, event)
        const targetAncestors = new Set(withAncestors(target).slice(1))
        const common = withAncestors(source)
          .slice(1)
          .find((node) => targetAncestors.has(node))
        const leaving = withAncestors(from)
        const exits = leaving.slice(0, common === undefined ? undefined : leaving.indexOf(common))
        for (const { path } of exits) exit.get(path)?.(context)
        action(source.path, event)?.(context)
        const remembering = exits.filter(({ remembers }) => remembers)
        const remembered = {
          ...history,
          ...Object.fromEntries(remembering.map(({ path }) => [path, state])),
        }
        const leaf = this.#innermost(target, new Map(Object.entries(remembered)))
        commit({ state: leaf.path, history: remembered })
        const within = withAncestors(leaf)
        const entries = within.slice(0, common === undefined ? undefined : within.indexOf(common))
        for (const { path } of entries.toReversed()) entry.get(path)?.(context)
      },
    }
  }

  #add(states: Readonly<Record<string, ChartState>>, parent: StateNode | undefined): void {
    for (const [name, { on = {}, initial, states: within, remembers = false }] of Object.entries(
      states,
    )) {
      const path = parent === undefined ? name : `${parent.path}.${name}`
      if (initial === undefined && Object.keys(within ?? {}).length > 0)
        throw new TransitionRefused(
          'unknown-state',
          path,
          'it has inner states, but no initial one',
        )
      const outer =
        name.includes('.') && Object.keys(states).find((one) => name.startsWith(`${one}.`))
      if (typeof outer === 'string') {
        const problem = `the dot in its name makes it look like a state within ${outer}, so rename it`
        throw new TransitionRefused('unknown-state', path, problem)
      }
      const node = { path, parent, remembers, initial, on: new Map(Object.entries(on)) }
      this.#nodes.set(path, node)
      if (within !== undefined) this.#add(within, node)
    }
  }

  #node(path: string): StateNode {
    const node = this.#nodes.get(path)
    if (node !== undefined) return node
    throw new TransitionRefused('unknown-state', path, 'the chart has no such state')
  }

  /** The leaf state that entering a state resolves to. */
  #innermost(node: StateNode, history?: ReadonlyMap<string, string>): StateNode {
    const remembered = node.remembers ? history?.get(node.path) : undefined
    if (remembered !== undefined) return this.#node(remembered)
    if (node.initial === undefined) return node
    return this.#innermost(this.#node(`${node.path}.${node.initial}`), history)
  }
}

interface Transitions {
  may(snapshot: ChartSnapshot, event: string): boolean
  /** `commit` is called between the action and the entry hooks. */
  take(snapshot: ChartSnapshot, event: string, commit: (after: ChartSnapshot) => void): void
}

/**
 * A running instance of a chart, created by `Chart.start`.
 *
 * @example
 * ```ts
 * import { Chart } from '@lockstep/patterns/behavioral/nested-state'
 *
 * const lamp = new Chart({ initial: 'dark', states: { dark: { on: { turn: 'lit' } }, lit: {} } })
 * const seen: string[] = []
 * const instance = lamp.start(seen, { entry: { lit: (list) => list.push('light') } })
 * instance.send('turn')
 * if (instance.snapshot.state !== 'lit' || seen.length !== 1 || instance.can('turn'))
 *   throw new Error('the lamp is lit')
 * ```
 */
export class ChartInstance<C> {
  readonly #transitions: Transitions
  #snapshot: ChartSnapshot
  #busy = false

  constructor(transitions: Transitions, snapshot: ChartSnapshot) {
    this.#transitions = transitions
    this.#snapshot = snapshot
  }

  /** The current position. Save it, and give it to `start` later to continue from there. */
  get snapshot(): ChartSnapshot {
    return this.#snapshot
  }

  /** @deprecated Use `snapshot`. */
  get standing(): Standing {
    return { state: this.#snapshot.state, left: this.#snapshot.history }
  }

  /** Whether the object is in this state or in a state within it. */
  in(path: PathOf<C>): boolean {
    const outer: string = path
    const { state } = this.#snapshot
    return state === outer || state.startsWith(`${outer}.`)
  }

  /** Whether `send` would accept this event now. */
  can(event: ChartEvent<C>): boolean {
    return !this.#busy && this.#transitions.may(this.#snapshot, event)
  }

  /**
   * Takes a transition and returns the new state.
   *
   * @throws {TransitionRefused} and the errors of hooks
   */
  send(event: ChartEvent<C>): PathOf<C> {
    if (this.#busy) {
      const problem = `${String(event)} came in the middle of a transition`
      throw new TransitionRefused('busy', this.#snapshot.state, problem)
    }
    this.#busy = true
    try {
      this.#transitions.take(this.#snapshot, event, (after) => {
        this.#snapshot = after
      })
    } finally {
      this.#busy = false
    }
    return this.#snapshot.state as PathOf<C>
  }
}

/** @alias @deprecated Use `ChartInstance`. */
export const ChartLife: typeof ChartInstance = ChartInstance
/** @deprecated Use `ChartInstance`. */
export type ChartLife<C> = ChartInstance<C>

/** @deprecated Use `ChartSnapshot`, whose `history` was `left`. */
export interface Standing {
  readonly state: string
  readonly left: Readonly<Record<string, string>>
}
