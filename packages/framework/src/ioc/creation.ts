/**
 * Circular dependencies: one bean of a cycle gets an early reference to an unfinished bean.
 *
 * Each bean under construction is a `Creation`. It depends on other creations in one of two ways:
 *
 * - It *waits* for a bean, and is blocked without it.
 * - It *holds* a reference to an unfinished bean, and continues.
 *
 * ```text
 * a waits for b, b waits for c, c requests a      if all of them waited, they would deadlock
 * ```
 *
 * One bean of such a cycle must get an early reference. A bean can expose one once its constructor or factory
 * has returned. If no bean of the cycle can, the cycle is rejected.
 *
 * A bean that holds an unfinished one is `made`, and is visible only within its cycle. It is `settled` when
 * everything that it holds is made too. If one bean of a cycle fails, all its holders fail, so no reference
 * to a broken bean survives.
 *
 * The result does not depend on the order of requests, or on how long a factory takes.
 *
 * When not to use it: if a third bean can take over what both need. Code without cycles is easier to
 * understand.
 *
 * Lockstep implements Spring's three-level cache here: a `BeanStore` has the finished beans, and each
 * `Creation` has its early reference and that reference's factory.
 */
import type { AsyncVariable } from '@lockstep/process/internal'
import { asyncVariable } from './async-variable.ts'
import { BeanError } from './bean-error.ts'
import type { BeanDefinition } from './definition.ts'
import { SyncDeferred } from './steps.ts'

export interface ScopeStore {
  /** Stores a settled bean. */
  keep(creation: Creation): void
  /** Drops a failed creation. */
  forget(creation: Creation): void
}

interface Waiter {
  readonly requester: Creation | undefined
  readonly deferred: SyncDeferred
}

/** An unfinished bean's edges in the dependency graph, and its waiters. */
class Edges {
  readonly needs = new Map<Creation, 'waits' | 'holds'>()
  readonly neededBy = new Set<Creation>()
  readonly waiters = new Set<Waiter>()
}

const none: readonly Creation[] = []

/** The state of one bean's creation. */
export class Creation {
  readonly definition: BeanDefinition
  /** The store of the bean's scope. Undefined for a prototype. */
  readonly home: ScopeStore | undefined
  /** For a prototype, the creation that requested it. */
  readonly owner: Creation | undefined
  /** The bean's destruction callback, if it has one. */
  dispose: (() => Promise<void>) | undefined
  #state: 'making' | 'made' | 'settled' | 'failed' = 'making'
  #bean: unknown
  #error: BeanError | undefined
  /** Creates the early reference on first use. */
  #singletonFactory: (() => unknown) | undefined
  #earlyReference: unknown
  /** Allocated lazily, because most beans depend only on finished beans. */
  #lazyEdges: Edges | undefined
  /** A global counter that orders beans by completion. */
  static #madeCount = 0
  #madeAt = 0

  constructor(
    definition: BeanDefinition,
    home: ScopeStore | undefined,
    requester: Creation | undefined,
  ) {
    this.definition = definition
    this.home = home
    this.owner = home === undefined ? requester : undefined
  }

  /** Whether the bean is still under construction, and may request others. */
  get isMaking(): boolean {
    return this.#state === 'making'
  }

  /** The scoped bean that keeps this one alive: itself, or the root of its chain of owners. */
  get holder(): Creation | undefined {
    return this.home === undefined ? this.owner?.holder : this
  }

  /** The exposed bean. */
  get bean(): unknown {
    return this.#bean
  }

  /** The reference that others hold already, or undefined. */
  get earlyReference(): unknown {
    return this.#earlyReference
  }

  /** Whether the bean is instantiated, so that it can expose an early reference. */
  get hasSingletonFactory(): boolean {
    return this.#singletonFactory !== undefined
  }

  /** The names of the beans that hold this one before it is finished. */
  get holders(): readonly string[] {
    const holders = Array.from(this.#edges.neededBy).filter(
      (one) => one.#edges.needs.get(this) === 'holds',
    )
    return holders.map(({ definition }) => definition.name)
  }

  /** Records that this creation is blocked on another. */
  waitFor(other: Creation): void {
    if (this.isMaking) this.#link(other, 'waits')
  }

  /** From now on, beans in a cycle with this one may hold the reference that `make` returns. */
  addSingletonFactory(make: () => unknown): void {
    this.#singletonFactory = make
  }

  /**
   * Returns the bean for `requester`, or the `SyncDeferred` to wait for.
   *
   * @throws {BeanError} the creation's error, or `in-creation` for an unresolvable cycle.
   */
  giveTo(requester: Creation | undefined): unknown {
    if (this.#state === 'settled') return this.#bean
    if (this.#error !== undefined) throw this.#error
    const deferred = new SyncDeferred()
    if (requester?.isMaking !== true) {
      this.#edges.waiters.add({ requester: undefined, deferred })
      return deferred
    }
    const cycle = this.#pathTo(requester, true)
    const mayHold = cycle !== undefined || (!this.isMaking && this.#pathTo(requester) !== undefined)
    if (mayHold && this.#canExpose) {
      requester.#link(this, 'holds')
      return this.#reference()
    }
    const edge = cycle === undefined ? undefined : Creation.#breakableEdgeIn(cycle)
    requester.#link(this, 'waits')
    this.#edges.waiters.add({ requester, deferred })
    if (edge !== undefined) edge.needed.#notifyWaiters(edge.user)
    return deferred
  }

  /**
   * Completes the creation. Returns the creations that this settles, in order of completion.
   *
   * @throws {BeanError} if a bean that this one holds has failed.
   */
  finish(bean: unknown): readonly Creation[] {
    if (this.#error !== undefined) throw this.#error
    this.#bean = bean
    this.#state = this.#lazyEdges === undefined ? 'settled' : 'made'
    if (this.#lazyEdges === undefined) return [this]
    this.#madeAt = Creation.#madeCount++
    for (const [other, how] of this.#edges.needs) if (how === 'waits') this.#unlink(other)
    const settled: Creation[] = []
    const open: Creation[] = [this]
    for (let one = open.pop(); one !== undefined; one = open.pop()) {
      const group = one.#state === 'made' ? one.#group() : none
      settled.push(...group)
      for (const member of group) {
        member.#state = 'settled'
        for (const user of member.#edges.neededBy) {
          if (user.#state === 'made') open.push(user)
          user.#unlink(member)
        }
      }
    }
    return settled.sort((one, other) => one.#madeAt - other.#madeAt)
  }

  /** Fails the creation. Returns the completed beans that fail with it, because they hold it. */
  fail(cause: unknown): readonly Creation[] {
    const lost: Creation[] = []
    this.#error ??= BeanError.in(this.definition.name, cause)
    const open: Creation[] = [this]
    for (let one = open.pop(); one !== undefined; one = open.pop()) {
      // A bean that is still under construction sees the error when it finishes.
      if (one !== this && one.isMaking) continue
      if (one !== this) lost.push(one)
      one.#state = 'failed'
      for (const other of one.#edges.needs.keys()) one.#unlink(other)
      for (const user of one.#edges.neededBy) {
        if (user.#edges.needs.get(one) === 'holds') {
          user.#error ??= BeanError.in(user.definition.name, one.#error)
          open.push(user)
        }
        user.#unlink(one)
      }
    }
    return lost
  }

  /** Notifies all waiters that can proceed now. Their creations resume synchronously. */
  tell(): void {
    if (this.#lazyEdges === undefined) return
    const open = new Set<Creation>([this])
    for (const one of open) {
      one.#notifyWaiters()
      // A made bean that holds this one may have waiters in a cycle that has closed only now.
      for (const user of one.#edges.neededBy) if (user.#state === 'made') open.add(user)
    }
  }

  /** With `only`, just this creation gets the bean or its early reference. */
  #notifyWaiters(only?: Creation): void {
    for (const waiter of this.#edges.waiters) {
      const { requester, deferred } = waiter
      if (only !== undefined && requester !== only) continue
      if (this.#state === 'making' || this.#state === 'made') {
        if (requester?.isMaking !== true || this.#pathTo(requester) === undefined) continue
        requester.#link(this, 'holds')
      }
      this.#edges.waiters.delete(waiter)
      if (this.#state === 'failed') deferred.reject(this.#error)
      else deferred.resolve(this.#reference())
    }
  }

  /**
   * Finds two beans of a cycle, of which one waits and the other can expose a reference.
   *
   * @throws {BeanError} `in-creation` if there are none.
   */
  static #breakableEdgeIn(cycle: readonly Creation[]): {
    readonly user: Creation
    readonly needed: Creation
  } {
    for (const [at, needed] of cycle.entries()) {
      const user = cycle[at - 1]
      if (user !== undefined && needed.#canExpose && user.#edges.needs.get(needed) === 'waits')
        return { user, needed }
    }
    throw cycleError(cycle)
  }

  get #edges(): Edges {
    return (this.#lazyEdges ??= new Edges())
  }

  get #canExpose(): boolean {
    return this.#state !== 'making' || this.hasSingletonFactory
  }

  /** The bean, or the early reference, or undefined if neither exists. */
  #reference(): unknown {
    if (!this.isMaking) return this.#bean
    this.#earlyReference ??= this.#singletonFactory?.()
    return this.#earlyReference
  }

  #link(other: Creation, how: 'waits' | 'holds'): void {
    this.#edges.needs.set(other, how)
    other.#edges.neededBy.add(this)
  }

  #unlink(other: Creation): void {
    this.#edges.needs.delete(other)
    other.#edges.neededBy.delete(this)
  }

  /**
   * The dependency path from this creation to another.
   *
   * With `isBlocked`, it follows only the edges that block a creation from settling.
   */
  #pathTo(goal: Creation, isBlocked = false): readonly Creation[] | undefined {
    const cameFrom = new Map<Creation, Creation | undefined>([[this, undefined]])
    for (const one of cameFrom.keys()) {
      if (one === goal) break
      for (const [next, how] of one.#edges.needs) {
        const counts = !isBlocked || how === 'waits' || one.#state === 'made'
        if (counts && !cameFrom.has(next)) cameFrom.set(next, one)
      }
    }
    if (!cameFrom.has(goal)) return undefined
    const path: Creation[] = []
    for (let at: Creation | undefined = goal; at !== undefined; at = cameFrom.get(at)) path.push(at)
    return path.toReversed()
  }

  /** This creation and everything that it holds. Empty if one of them is not made yet. */
  #group(): readonly Creation[] {
    if (this.#edges.needs.size === 0) return [this]
    const group = new Set<Creation>([this])
    for (const one of group) {
      if (one.isMaking) return []
      for (const held of one.#edges.needs.keys()) group.add(held)
    }
    return [...group]
  }
}

/** The creation whose constructor, factory or callback is running. Its lookups count as its dependencies. */
export const runningCreation: AsyncVariable<Creation> = asyncVariable()

/** The error of a cycle in which each bean needs the next one before it exists. */
export function cycleError(path: readonly Creation[]): BeanError {
  const names = path.map(({ definition }) => definition.name)
  const first = names.slice(0, 1)
  const cycle = [...names, ...first]
  return new BeanError(first, {
    code: 'in-creation',
    problem: `it has a circular dependency: ${cycle.join(' → ')}`,
    remedy: 'inject one of these beans as a property, or ask for it by lazy(…)',
    cycle,
  })
}
