/**
 * Observer: listeners subscribe to a subject, and the subject does not know them.
 *
 * ```text
 * emit(event) ──▶ the listeners subscribed at this moment, by priority, then in order
 * ```
 *
 * An `EventBus` is a typed bus for the events of one component. Each `emit` reaches exactly the listeners
 * that were subscribed when it began. If a listener throws, the others still receive the event. `emit` then
 * throws all failures together. A weak subscription does not keep its object alive.
 *
 * When not to use it: if there is one receiver, or the sender needs a response, call the receiver. Events
 * hide dependencies. Between processes, delivery needs a protocol and not a bus.
 *
 * Lockstep uses it in `packages/framework/src/ioc/context/events.ts`: beans receive application events.
 */
import { onRejection } from '../callback-results.ts'

/** Options of a subscription. */
export interface SubscribeOptions {
  /** Listeners of a higher priority are called first. 0 by default. */
  readonly priority?: number
  /** Whether the subscription ends with the first event. */
  readonly once?: boolean
  /** Called with what the listener throws or rejects with. Without it, a thrown error reaches the caller of `emit`. */
  readonly onError?: (error: unknown) => void
}

/** Ends a subscription. Later calls do nothing. */
export type Unsubscribe = () => void

/**
 * Some listeners threw, and all others have received the event. `errors` holds the reasons in order.
 *
 * @example
 * ```ts
 * import { EventBus, ListenersFailed } from '@lockstep/patterns/behavioral/observer'
 *
 * const bus = new EventBus<{ tick: number }>()
 * bus.on('tick', () => {
 *   throw new RangeError('too late')
 * })
 * try {
 *   bus.emit('tick', 1)
 * } catch (error) {
 *   if (!(error instanceof ListenersFailed) || error.event !== 'tick') throw error
 * }
 * ```
 */
export class ListenersFailed extends AggregateError {
  override readonly name = 'ListenersFailed'
  readonly event: string

  constructor(event: string, errors: readonly unknown[]) {
    super(errors, `${errors.length} listeners of ${event} failed: ${errors.map(String).join('; ')}`)
    this.event = event
  }
}

interface Subscription {
  /** `undefined` subscribes to every event. */
  readonly event: string | undefined
  readonly callback: (payload: unknown, event: string) => unknown
  readonly priority: number
  readonly once: boolean
  readonly onError: ((error: unknown) => void) | undefined
  hasFired: boolean
}

/** The listeners of one event, in order. */
interface Route {
  /** May change in place only while `readers` is 0. An `emit` keeps the list that it began with. */
  list: Subscription[]
  /** The number of `emit` calls that are iterating over the list. */
  readers: number
}

/**
 * A bus whose events are the keys of `Events`, each with the type of its payload.
 *
 * `emit` costs one look-up and the calls. To subscribe or unsubscribe costs at most the number of
 * listeners of the event.
 *
 * @example
 * ```ts
 * import { EventBus } from '@lockstep/patterns/behavioral/observer'
 *
 * const bus = new EventBus<{ elected: { leader: string } }>()
 * const heard: string[] = []
 * const stop = bus.on('elected', ({ leader }) => heard.push(leader))
 * bus.emit('elected', { leader: 'n1' })
 * stop()
 * bus.emit('elected', { leader: 'n2' })
 * if (heard.join() !== 'n1') throw new Error(heard.join())
 * ```
 */
export class EventBus<Events extends object> {
  /** Only events with listeners of their own have a route. */
  readonly #routes = new Map<string, Route>()
  /** The listeners of every event. Each of them is also in every route. */
  readonly #wildcard: Route = { list: [], readers: 0 }
  /** Created with the first weak subscription. */
  #finalizer: FinalizationRegistry<Unsubscribe> | undefined

  /** Subscribes to one event. A listener may subscribe any number of times. */
  on<E extends keyof Events & string>(
    event: E,
    listener: (payload: Events[E]) => unknown,
    options: SubscribeOptions = {},
  ): Unsubscribe {
    return this.#add(event, listener as Subscription['callback'], options)
  }

  /** Subscribes to every event. */
  onAny(
    listener: <E extends keyof Events & string>(payload: Events[E], event: E) => unknown,
    options: SubscribeOptions = {},
  ): Unsubscribe {
    return this.#add(undefined, listener as Subscription['callback'], options)
  }

  /**
   * Subscribes for `target` without keeping it alive. The subscription ends when no other code
   * refers to the target.
   *
   * The listener gets the target as a parameter. It must not refer to the target in any other way.
   */
  onWeak<E extends keyof Events & string, T extends object>(
    event: E,
    target: T,
    listener: (target: T, payload: Events[E]) => unknown,
    options: SubscribeOptions = {},
  ): Unsubscribe {
    const reference = new WeakRef(target)
    const callback = (payload: Events[E]): unknown => {
      const alive = reference.deref()
      // The target may be collected already, before the registry ends the subscription.
      return alive === undefined ? undefined : listener(alive, payload)
    }
    const end = this.on(event, callback, options)
    const finalizer = (this.#finalizer ??= new FinalizationRegistry((unsubscribe) => unsubscribe()))
    finalizer.register(target, end, reference)
    return () => {
      end()
      finalizer.unregister(reference)
    }
  }

  /** How many listeners would receive this event now. */
  listenerCount(event: keyof Events & string): number {
    return this.#routeOf(event).list.length
  }

  /**
   * Calls every listener before it returns. Promises of listeners are not awaited: a rejection
   * goes to `onError`, and is unhandled without one.
   *
   * @throws {ListenersFailed} if any listener threw, after all listeners were called.
   */
  emit<E extends keyof Events & string>(event: E, payload: Events[E]): void {
    const route = this.#routeOf(event)
    const { list } = route
    let errors: unknown[] | undefined
    route.readers += 1
    for (let at = 0; at < list.length; at += 1) {
      const subscription = list[at] as Subscription
      if (subscription.once && !this.#consume(subscription)) continue
      try {
        onRejection(subscription.callback(payload, event), subscription.onError)
      } catch (error) {
        errors = [...(errors ?? []), ...handleError(subscription, error)]
      }
    }
    route.readers -= 1
    if (errors !== undefined && errors.length > 0) throw new ListenersFailed(event, errors)
  }

  /** @deprecated Use `emitSerially`. */
  emitInTurn<E extends keyof Events & string>(event: E, payload: Events[E]): Promise<void> {
    return this.emitSerially(event, payload)
  }

  /**
   * Works like `emit`, but awaits each listener before it calls the next one.
   *
   * @throws {ListenersFailed} if any listener threw or rejected, after all listeners were called.
   */
  async emitSerially<E extends keyof Events & string>(event: E, payload: Events[E]): Promise<void> {
    const route = this.#routeOf(event)
    const errors: unknown[] = []
    route.readers += 1
    for (const subscription of route.list) {
      if (subscription.once && !this.#consume(subscription)) continue
      try {
        await subscription.callback(payload, event)
      } catch (error) {
        errors.push(...handleError(subscription, error))
      }
    }
    route.readers -= 1
    if (errors.length > 0) throw new ListenersFailed(event, errors)
  }

  #add(
    event: string | undefined,
    callback: Subscription['callback'],
    { priority = 0, once = false, onError }: SubscribeOptions,
  ): Unsubscribe {
    const subscription = { event, callback, priority, once, onError, hasFired: false }
    if (event === undefined) {
      insert(writableList(this.#wildcard), subscription)
      for (const route of this.#routes.values()) insert(writableList(route), subscription)
    } else {
      insert(writableList(this.#routes.get(event) ?? this.#newRoute(event)), subscription)
    }
    return () => this.#remove(subscription)
  }

  #routeOf(event: string): Route {
    return this.#routes.get(event) ?? this.#wildcard
  }

  #newRoute(event: string): Route {
    const route = { list: [...this.#wildcard.list], readers: 0 }
    this.#routes.set(event, route)
    return route
  }

  #remove(subscription: Subscription): void {
    const { event } = subscription
    if (event === undefined) {
      remove(writableList(this.#wildcard), subscription)
      for (const route of this.#routes.values()) remove(writableList(route), subscription)
      return
    }
    const route = this.#routes.get(event)
    if (route === undefined) return
    remove(writableList(route), subscription)
    // An event may have a name that is used only once, such as `reply:17`.
    if (route.list.length === this.#wildcard.list.length) this.#routes.delete(event)
  }

  /** Consumes a one-shot subscription. Returns false if an earlier event already did. */
  #consume(subscription: Subscription): boolean {
    if (subscription.hasFired) return false
    subscription.hasFired = true
    this.#remove(subscription)
    return true
  }
}

/** Passes an error to its listener's `onError`. Returns the errors that remain for the caller of `emit`. */
function handleError({ onError }: Subscription, error: unknown): readonly unknown[] {
  if (onError === undefined) return [error]
  try {
    onError(error)
    return []
  } catch (another) {
    return [another]
  }
}

/** A route's list for modification: copy-on-write while an `emit` iterates over it. */
function writableList(route: Route): Subscription[] {
  if (route.readers > 0) {
    route.list = [...route.list]
  }
  return route.list
}

/** Puts a subscription behind all others of the same or a higher priority. */
function insert(list: Subscription[], subscription: Subscription): void {
  let at = list.length
  while (at > 0 && (list[at - 1] as Subscription).priority < subscription.priority) at -= 1
  if (at === list.length) list.push(subscription)
  else list.splice(at, 0, subscription)
}

function remove(list: Subscription[], subscription: Subscription): void {
  const at = list.lastIndexOf(subscription)
  if (at === list.length - 1) list.pop()
  else if (at >= 0) list.splice(at, 1)
}
