/**
 * State: the behaviour of an object depends on its state, and a table lists the allowed transitions.
 *
 * ```text
 * created ──pay──▶ paid ──ship──▶ shipped        guard, exit, action, entry
 *    └──cancel──▶ cancelled
 * ```
 *
 * A life cycle is a table of states, events and targets. If the compiler knows the state, a wrong event is a
 * type error. Otherwise it is a typed error at run time. Guards, actions and hooks are given at the start of
 * an instance. So the table stays plain data that a program can check.
 *
 * When not to use it: for two states, use a boolean. For states within states, use `behavioral/nested-state`.
 *
 * Lockstep uses it in `packages/shop/src/order.ts`, for the life of an order.
 */
import { isAbsent, isAllowing } from '../callback-results.ts'

/** For each state its events, and for each event the next state. */
export type Table = Readonly<Record<string, Readonly<Record<string, string>>>>

/** A table whose targets are all states of the table. */
type ClosedTable<T extends Table> = {
  readonly [S in keyof T]: { readonly [E in keyof T[S]]: keyof T }
}

/** The states of a table. */
export type StateOf<T extends Table> = keyof T & string

/** The events that a state accepts; without a state, all events. */
export type EventOf<T extends Table, S extends StateOf<T> = StateOf<T>> =
  S extends StateOf<T> ? keyof T[S] & string : never

/** The payload of an event, as a list of arguments. It is empty if `Payloads` does not name the event. */
type PayloadOf<Payloads, E> = E extends keyof Payloads ? [payload: Payloads[E]] : []

type Hook<Context, Result> = (context: Context, payload: unknown) => Result

/** An event with its own payload. */
type EventArguments<Payloads, E> = E extends string ? [event: E, ...PayloadOf<Payloads, E>] : never

/** One function for each of some transitions. */
type PerTransition<T extends Table, Context, Payloads, Result> = {
  readonly [S in StateOf<T>]?: {
    readonly [E in EventOf<T, S>]?: (context: Context, ...payload: PayloadOf<Payloads, E>) => Result
  }
}

/**
 * Functions that run around a transition, in this order: `guard`, `exit`, `action`, `entry`.
 * `Payloads` says what events carry, such as `{ pay: number }`. Guards and actions get the payload.
 */
export interface Behaviour<T extends Table, Context, Payloads = object> {
  /** Allows or refuses a transition. Must have no side effects. */
  readonly guard?: PerTransition<T, Context, Payloads, boolean>
  readonly exit?: { readonly [S in StateOf<T>]?: (context: Context) => void }
  /** Runs before the state changes. If it throws, the transition has not happened. */
  readonly action?: PerTransition<T, Context, Payloads, void>
  readonly entry?: { readonly [S in StateOf<T>]?: (context: Context) => void }
}

/**
 * A transition was refused.
 *
 * - `undefined`: the table has no such transition.
 * - `guarded`: the guard refused it.
 * - `busy`: a hook sent an event in the middle of a transition.
 * - `unknown-state`: the table has no such state.
 *
 * @example
 * ```ts
 * import { Machine, TransitionRefused } from '@lockstep/patterns/behavioral/state'
 *
 * const door = new Machine('open', { open: { close: 'closed' }, closed: { open: 'open' } })
 * try {
 *   door.replay(['open'])
 * } catch (error) {
 *   if (!(error instanceof TransitionRefused) || error.code !== 'undefined') throw error
 * }
 * ```
 */
export class TransitionRefused extends Error {
  override readonly name = 'TransitionRefused'
  readonly code: 'undefined' | 'guarded' | 'busy' | 'unknown-state'
  readonly state: string

  constructor(code: TransitionRefused['code'], state: string, problem: string) {
    super(`in state ${state}: ${problem}`)
    this.code = code
    this.state = state
  }
}

/**
 * A table of transitions with an initial state.
 *
 * @example
 * ```ts
 * import { Machine } from '@lockstep/patterns/behavioral/state'
 *
 * const door = new Machine('open', {
 *   open: { close: 'closed' },
 *   closed: { open: 'open', lock: 'locked' },
 *   locked: { unlock: 'closed' },
 * })
 * const next: 'locked' = door.next('closed', 'lock')
 * if (next !== door.replay(['close', 'lock'])) throw new Error('both ways lead to locked')
 * if (door.unreachable().length > 0) throw new Error('every state can be reached')
 * ```
 */
export class Machine<const T extends Table> {
  readonly initial: StateOf<T>
  /** Maps and not objects, so that an event named `constructor` finds nothing by accident. */
  readonly #transitions: ReadonlyMap<string, ReadonlyMap<string, StateOf<T>>>

  constructor(initial: StateOf<T>, table: T & ClosedTable<T>) {
    this.initial = initial
    this.#transitions = new Map(
      Object.entries<Readonly<Record<string, string>>>(table).map(
        ([state, transitions]) => [state, new Map(Object.entries(transitions))] as const,
      ),
    )
  }

  /** The states in the order of the table. */
  get states(): readonly StateOf<T>[] {
    return [...this.#transitions.keys()] as StateOf<T>[]
  }

  /** Returns the state after an event, where the compiler knows both. */
  next<S extends StateOf<T>, E extends EventOf<T, S>>(state: S, event: E): T[S][E] & StateOf<T> {
    return this.target(state, event) as T[S][E] & StateOf<T>
  }

  /**
   * Returns the state after an event.
   *
   * @throws {TransitionRefused} `undefined` or `unknown-state`
   */
  target(state: string, event: string): StateOf<T> {
    const target = this.#transitionsFrom(state).get(event)
    if (target !== undefined) return target
    const known = [...this.#transitionsFrom(state).keys()].join(', ')
    throw new TransitionRefused('undefined', state, `${event} is not one of [${known}]`)
  }

  /** Returns the events that a state accepts. @throws {TransitionRefused} `unknown-state` */
  eventsFrom(state: string): readonly EventOf<T>[] {
    return [...this.#transitionsFrom(state).keys()] as EventOf<T>[]
  }

  /**
   * Returns the state after a list of events, from the initial state on.
   *
   * @throws {TransitionRefused}
   */
  replay(events: readonly string[]): StateOf<T> {
    return events.reduce<StateOf<T>>((state, event) => this.target(state, event), this.initial)
  }

  /** The states that no event sequence reaches, which indicate a bug in the table. */
  unreachable(): readonly StateOf<T>[] {
    const reached = this.#reachableFrom(this.initial)
    return this.states.filter((state) => !reached.has(state))
  }

  /** States that cannot reach any state of `final`. They are bugs, or deliberate dead ends. */
  trapped(final: readonly StateOf<T>[]): readonly StateOf<T>[] {
    return this.states.filter((state) => {
      const reached = this.#reachableFrom(state)
      return !final.some((end) => reached.has(end))
    })
  }

  /**
   * Starts an instance in the initial state, or in a saved one. No hook runs.
   *
   * @throws {TransitionRefused} `unknown-state`
   */
  start<Context, Payloads = object>(
    context: Context,
    behaviour: Behaviour<T, Context, Payloads> = {},
    state: string = this.initial,
  ): MachineInstance<T, Context, Payloads> {
    this.#transitionsFrom(state)
    return new MachineInstance(this, context, behaviour, state)
  }

  #transitionsFrom(state: string): ReadonlyMap<string, StateOf<T>> {
    const transitions = this.#transitions.get(state)
    if (transitions === undefined)
      throw new TransitionRefused('unknown-state', state, 'the table has no such state')
    return transitions
  }

  #reachableFrom(start: StateOf<T>): ReadonlySet<string> {
    const reached = new Set<string>([start])
    for (const state of reached) {
      for (const target of this.#transitionsFrom(state).values()) reached.add(target)
    }
    return reached
  }
}

/**
 * Returns the hook with this name. A state or an event may have the name of an inherited method,
 * such as `valueOf`.
 */
function ownHook<Hooks extends object, K extends keyof Hooks>(
  hooks: Hooks | undefined,
  name: K,
): Hooks[K] | undefined {
  return hooks !== undefined && Object.hasOwn(hooks, name) ? hooks[name] : undefined
}

/**
 * A running instance of a state machine, created by `Machine.start`.
 *
 * @example
 * ```ts
 * import { Machine } from '@lockstep/patterns/behavioral/state'
 *
 * const door = new Machine('open', { open: { close: 'closed' }, closed: { open: 'open' } })
 * const seen: string[] = []
 * const instance = door.start(seen, { entry: { closed: (list) => list.push('it is dark') } })
 * instance.send('close')
 * if (instance.state !== 'closed' || seen.length !== 1 || instance.can('close'))
 *   throw new Error('the door is closed')
 * ```
 */
export class MachineInstance<T extends Table, Context, Payloads = object> {
  readonly #machine: Machine<T>
  readonly #context: Context
  readonly #behaviour: Behaviour<T, Context, Payloads>
  #state: StateOf<T>
  #busy = false

  constructor(
    machine: Machine<T>,
    context: Context,
    behaviour: Behaviour<T, Context, Payloads>,
    state: StateOf<T>,
  ) {
    this.#machine = machine
    this.#context = context
    this.#behaviour = behaviour
    this.#state = state
  }

  /** The current state. Save it, and give it to `start` later to continue from there. */
  get state(): StateOf<T> {
    return this.#state
  }

  /** Whether `send` would accept this event now. */
  can(...args: EventArguments<Payloads, EventOf<T>>): boolean {
    const [event, payload] = args as readonly unknown[] as readonly [EventOf<T>, unknown]
    return (
      !this.#busy &&
      this.#machine.eventsFrom(this.#state).includes(event) &&
      this.#passesGuard(event, payload)
    )
  }

  /**
   * Takes a transition and returns the new state.
   *
   * @throws {TransitionRefused} and the errors of hooks
   */
  send(...args: EventArguments<Payloads, EventOf<T>>): StateOf<T> {
    const [event, payload] = args as readonly unknown[] as readonly [EventOf<T>, unknown]
    const from = this.#state
    if (this.#busy) {
      throw new TransitionRefused('busy', from, `${event} came in the middle of a transition`)
    }
    const target = this.#machine.target(from, event)
    if (!this.#passesGuard(event, payload))
      throw new TransitionRefused('guarded', from, `the guard refuses ${event}`)
    this.#busy = true
    try {
      ownHook(this.#behaviour.exit, from)?.(this.#context)
      this.#hookFor(this.#behaviour.action, event)?.(this.#context, payload)
      this.#state = target
      ownHook(this.#behaviour.entry, target)?.(this.#context)
    } finally {
      this.#busy = false
    }
    return target
  }

  #passesGuard(event: EventOf<T>, payload: unknown): boolean {
    const guard = this.#hookFor(this.#behaviour.guard, event)
    return isAbsent(guard) || isAllowing(guard(this.#context, payload))
  }

  #hookFor<Result>(
    functions: PerTransition<T, Context, Payloads, Result> | undefined,
    event: EventOf<T>,
  ): Hook<Context, Result> | undefined {
    const byEvent = ownHook(functions, this.#state) as
      | Readonly<Record<string, Hook<Context, Result>>>
      | undefined
    return ownHook(byEvent, event)
  }
}

/** @alias @deprecated Use `MachineInstance`. */
export const Life: typeof MachineInstance = MachineInstance
/** @deprecated Use `MachineInstance`. */
export type Life<T extends Table, Context> = MachineInstance<T, Context>
