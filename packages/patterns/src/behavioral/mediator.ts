/**
 * Mediator: services find each other through a registry, and no service knows another (service discovery).
 *
 * ```text
 * instance ── register, renew ──▶ ServiceRegistry ── changes ──▶ watcher
 * caller ──── pick(service) ────▶                ── an address ──▶ caller
 * ```
 *
 * Each instance registers and then sends heartbeats. After `ttlMs` without a heartbeat its lease expires, and
 * no caller gets it any more. An instance can also report that it is unhealthy. A watcher first sees the
 * existing instances, and then every change once, in order. If a watcher throws, its own `onError` gets the
 * error. Instances, callers and other watchers are unaffected.
 *
 * Time comes from a `Clock`, as in Lockstep's runtimes. The next call of any kind notices an expired lease.
 * To notice it without a call, run `every(clock, ms, () => registry.sweep())`.
 *
 * When not to use it: within one process, pass the collaborator as a parameter. This is one registry. Several
 * registries that must agree need a consensus protocol.
 *
 * Lockstep has the idea in `packages/cluster/src/cluster.ts`: the supervisor tells every node the addresses
 * of all others. No node searches for another.
 */

import { onRejection } from '../callback-results.ts'
import { roundRobin } from './balancing.ts'

/** The time that the registry and its heartbeats use. */
export interface Clock {
  /** Milliseconds on a clock that never jumps. */
  elapsed(): number
  /** Resolves after `ms` of `elapsed` time. */
  sleep(ms: number): Promise<void>
}

/** One running instance of a service. */
export interface Instance<Address> {
  readonly service: string
  readonly id: string
  readonly address: Address
}

/** A change of one instance. `down` gives the reason. */
export type Change<Address> =
  | { readonly type: 'up'; readonly instance: Instance<Address> }
  | {
      readonly type: 'down'
      readonly instance: Instance<Address>
      readonly reason: 'expired' | 'deregistered' | 'replaced' | 'unhealthy'
    }

/** Chooses one of the healthy instances; the list is never empty. See `balancing`. */
export type Balance = <Address>(
  alive: readonly Instance<Address>[],
  /** How often the registry has already picked an instance of this service. */
  turn: number,
) => Instance<Address>

/**
 * No instance of the service is alive and healthy.
 *
 * @example
 * ```ts
 * import { NoInstance, ServiceRegistry } from '@lockstep/patterns/behavioral/mediator'
 *
 * const registry = new ServiceRegistry<string>({ elapsed: () => 0 }, 1_000)
 * try {
 *   registry.pick('store')
 * } catch (error) {
 *   if (!(error instanceof NoInstance) || error.service !== 'store') throw error
 * }
 * ```
 */
export class NoInstance extends Error {
  override readonly name = 'NoInstance'
  readonly service: string

  constructor(service: string) {
    super(`no instance of ${service} is alive; try again after its next heartbeat`)
    this.service = service
  }
}

interface Lease<Address> {
  readonly instance: Instance<Address>
  expiresAt: number
  healthy: boolean
}

interface Watcher<Address> {
  readonly service: string
  readonly listener: (change: Change<Address>) => unknown
  readonly onError: ((error: unknown) => void) | undefined
  active: boolean
}

/**
 * Tracks which instances of each service are alive.
 *
 * @example
 * ```ts
 * import { ServiceRegistry } from '@lockstep/patterns/behavioral/mediator'
 *
 * let now = 0
 * const registry = new ServiceRegistry<string>({ elapsed: () => now }, 1_000)
 * registry.register('store', 'n1', 'host-1')
 * registry.register('store', 'n2', 'host-2')
 * now = 900
 * registry.renew('store', 'n2')
 * now = 1_000
 * if (registry.pick('store').address !== 'host-2') throw new Error('the lease of n1 has expired')
 * ```
 */
export class ServiceRegistry<Address> {
  readonly #clock: Pick<Clock, 'elapsed'>
  readonly #ttlMs: number
  readonly #services = new Map<string, Map<string, Lease<Address>>>()
  readonly #picks = new Map<string, number>()
  #watchers: readonly Watcher<Address>[] = []
  /** Undelivered changes, each with the watchers that were registered when it happened. */
  readonly #undelivered: [Change<Address>, readonly Watcher<Address>[]][] = []
  #isNotifying = false

  /** @param ttlMs how long a lease lasts without a heartbeat. */
  constructor(clock: Pick<Clock, 'elapsed'>, ttlMs: number) {
    this.#clock = clock
    this.#ttlMs = ttlMs
  }

  /** Adds an instance. An older one with the same id goes down as `replaced`. */
  register(service: string, id: string, address: Address): void {
    this.#expire()
    const leases = this.#services.get(service) ?? new Map<string, Lease<Address>>()
    this.#services.set(service, leases)
    this.#drop(service, id, 'replaced')
    const instance = Object.freeze({ service, id, address })
    const expiresAt = this.#clock.elapsed() + this.#ttlMs
    leases.set(id, { instance, expiresAt, healthy: true })
    this.#enqueue({ type: 'up', instance })
    this.#notify()
  }

  /** Handles a heartbeat and renews the lease. Returns false if there is no lease: then register again. */
  renew(service: string, id: string): boolean {
    this.sweep()
    const lease = this.#services.get(service)?.get(id)
    if (lease === undefined) return false
    lease.expiresAt = this.#clock.elapsed() + this.#ttlMs
    return true
  }

  /**
   * Reports whether an instance is healthy. Returns false if there is no lease.
   *
   * An unhealthy instance keeps its lease. Callers get it again after it has reported that it is
   * healthy.
   */
  report(service: string, id: string, healthy: boolean): boolean {
    this.sweep()
    const lease = this.#services.get(service)?.get(id)
    if (lease === undefined) return false
    const { instance } = lease
    const changed = lease.healthy !== healthy
    lease.healthy = healthy
    if (changed) this.#enqueue(healthy ? { type: 'up', instance } : downOf(instance, 'unhealthy'))
    this.#notify()
    return true
  }

  /** Removes an instance. Returns false if it was not there. */
  deregister(service: string, id: string): boolean {
    this.#expire()
    const dropped = this.#drop(service, id, 'deregistered')
    this.#notify()
    return dropped
  }

  /** The healthy instances in the order of registration. */
  instances(service: string): readonly Instance<Address>[] {
    this.sweep()
    const leases = [...(this.#services.get(service)?.values() ?? [])]
    return leases.filter(({ healthy }) => healthy).map(({ instance }) => instance)
  }

  /** Picks one healthy instance, round-robin by default. @throws {NoInstance} */
  pick(service: string, balance: Balance = roundRobin): Instance<Address> {
    const alive = this.instances(service)
    if (alive.length === 0) throw new NoInstance(service)
    const turn = this.#picks.get(service) ?? 0
    this.#picks.set(service, turn + 1)
    return balance(alive, turn)
  }

  /**
   * Calls `listener` with each healthy instance as `up`, and then with every change.
   *
   * `onError` gets what `listener` throws or rejects with. The watch continues after an error. `onError`
   * itself must not throw: its errors are swallowed. A watch without `onError` is deprecated: then the call
   * that causes a change throws.
   *
   * @returns a function that ends the watch.
   */
  watch(
    service: string,
    listener: (change: Change<Address>) => unknown,
    onError?: (error: unknown) => void,
  ): () => void {
    const watcher = { service, listener, onError, active: true }
    for (const instance of this.instances(service)) {
      this.#undelivered.push([{ type: 'up', instance }, [watcher]])
    }
    this.#watchers = [...this.#watchers, watcher]
    this.#notify()
    return () => {
      watcher.active = false
      this.#watchers = this.#watchers.filter((other) => other !== watcher)
    }
  }

  /** Removes expired leases and notifies the watchers. */
  sweep(): void {
    this.#expire()
    this.#notify()
  }

  #expire(): void {
    const now = this.#clock.elapsed()
    for (const [service, leases] of this.#services) {
      for (const [id, { expiresAt }] of leases) {
        if (expiresAt <= now) this.#drop(service, id, 'expired')
      }
    }
  }

  #drop(service: string, id: string, reason: 'expired' | 'deregistered' | 'replaced'): boolean {
    const leases = this.#services.get(service)
    const lease = leases?.get(id)
    if (lease === undefined) return false
    leases?.delete(id)
    // An unhealthy instance went down for the watchers when it became unhealthy.
    if (lease.healthy) this.#enqueue(downOf(lease.instance, reason))
    return true
  }

  #enqueue(change: Change<Address>): void {
    const { service } = change.instance
    this.#undelivered.push([
      change,
      this.#watchers.filter((watcher) => watcher.service === service),
    ])
  }

  /**
   * Delivers all pending changes in order.
   *
   * A watcher may call the registry reentrantly. Its own changes wait in the queue. Without the queue, two
   * watchers could see different orders:
   *
   * 1. `n1` comes up, and watcher A sees `n1 up`.
   * 2. A deregisters `n1` at once, and watcher B sees `n1 down`.
   * 3. B then sees `n1 up`, and believes that `n1` is alive.
   */
  #notify(): void {
    if (this.#isNotifying) return
    this.#isNotifying = true
    const unhandled: unknown[] = []
    for (
      let next = this.#undelivered.shift();
      next !== undefined;
      next = this.#undelivered.shift()
    ) {
      const [change, watchers] = next
      for (const watcher of watchers) {
        if (watcher.active) deliver(change, watcher, unhandled)
      }
    }
    this.#isNotifying = false
    if (unhandled.length > 0) throw new WatchersFailed(unhandled)
  }
}

/** Delivers a change to one watcher. Its errors go to its `onError`, if it has one. */
function deliver<Address>(
  change: Change<Address>,
  { listener, onError }: Watcher<Address>,
  unhandled: unknown[],
): void {
  const failed = (error: unknown): void => {
    try {
      if (onError === undefined) unhandled.push(error)
      else onError(error)
    } catch {
      // A throwing `onError` must not break the heartbeats of others.
    }
  }
  try {
    onRejection(listener(change), onError && failed)
  } catch (error) {
    failed(error)
  }
}

function downOf<Address>(
  instance: Instance<Address>,
  reason: (Change<Address> & { readonly type: 'down' })['reason'],
): Change<Address> {
  return { type: 'down', instance, reason }
}

/** An action that repeats until it is stopped. */
export interface Repetition {
  /** Resolves when the repetition has stopped. Rejects with the error that `act` threw. */
  readonly done: Promise<void>
  /** Stops the repetition. `done` resolves at the end of the current pause. */
  stop(): void
}

/**
 * Runs `act` now and after every pause of `ms`, until `stop` is called or `act` throws.
 *
 * @example
 * ```ts
 * import { every, ServiceRegistry } from '@lockstep/patterns/behavioral/mediator'
 *
 * const clock = { elapsed: () => 0, sleep: () => Promise.resolve() }
 * const registry = new ServiceRegistry<string>(clock, 1_000)
 * let beats = 0
 * const sweeps = every(clock, 100, () => {
 *   registry.sweep()
 *   beats += 1
 *   if (beats === 3) sweeps.stop()
 * })
 * await sweeps.done
 * if (beats !== 3) throw new Error(String(beats))
 * ```
 */
export function every(clock: Clock, ms: number, act: () => void): Repetition {
  const control = { stopped: false }
  const repeat = async (): Promise<void> => {
    /** The caller must hold the repetition before `act` runs, so that `act` can stop it. */
    await Promise.resolve()
    while (!control.stopped) {
      act()
      await clock.sleep(ms)
    }
  }
  return {
    done: repeat(),
    stop: () => {
      control.stopped = true
    },
  }
}

/**
 * Registers an instance and renews its lease. If the registry has lost the lease, the instance
 * registers again.
 *
 * @param everyMs the time between heartbeats. A third of the registry's `ttlMs` allows for two lost
 * heartbeats.
 *
 * @example
 * ```ts
 * import { heartbeat, ServiceRegistry } from '@lockstep/patterns/behavioral/mediator'
 *
 * const clock = { elapsed: () => 0, sleep: () => Promise.resolve() }
 * const registry = new ServiceRegistry<string>(clock, 900)
 * const beats = heartbeat(registry, clock, { service: 'store', id: 'n1', address: 'host-1' }, 300)
 * if (registry.pick('store').id !== 'n1') throw new Error('n1 is registered')
 * beats.stop()
 * await beats.done
 * if (registry.instances('store').length > 0) throw new Error('n1 is gone')
 * ```
 */
export function heartbeat<Address>(
  registry: ServiceRegistry<Address>,
  clock: Clock,
  { service, id, address }: Instance<Address>,
  everyMs: number,
): Repetition {
  registry.register(service, id, address)
  const beats = every(clock, everyMs, () => {
    if (!registry.renew(service, id)) registry.register(service, id, address)
  })
  return {
    done: beats.done,
    stop: () => {
      beats.stop()
      registry.deregister(service, id)
    },
  }
}

/** @deprecated Give `watch` an `onError`. This holds the errors of watchers that have none. */
export class WatchersFailed extends AggregateError {
  override readonly name = 'WatchersFailed'

  constructor(errors: readonly unknown[]) {
    super(errors, `${errors.length} watchers failed: ${errors.map(String).join('; ')}`)
  }
}
