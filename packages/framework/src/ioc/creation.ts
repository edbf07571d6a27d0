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
class DependencyEdges {
  readonly dependencies = new Map<Creation, 'waits' | 'holds'>()
  readonly dependents = new Set<Creation>()
  readonly waiters = new Set<Waiter>()
}

const none: readonly Creation[] = []

/** The state of one bean's creation. */
export class Creation {
  readonly definition: BeanDefinition
  /** The store of the bean's scope. Undefined for a prototype. */
  readonly store: ScopeStore | undefined
  /** @deprecated Use `store`. */
  readonly home: ScopeStore | undefined
  /** For a prototype, the creation that requested it. */
  readonly owner: Creation | undefined
  /** The bean's destruction callback, if it has one. */
  dispose: (() => Promise<void>) | undefined
  #state: 'creating' | 'made' | 'settled' | 'failed' = 'creating'
  #bean: unknown
  #error: BeanError | undefined
  /** Creates the early reference on first use. */
  #singletonFactory: (() => unknown) | undefined
  #earlyReference: unknown
  /** Allocated lazily, because most beans depend only on finished beans. */
  #lazyEdges: DependencyEdges | undefined
  /** A global counter that orders beans by completion. */
  static #madeCount = 0
  #madeAt = 0

  constructor(
    definition: BeanDefinition,
    store: ScopeStore | undefined,
    requester: Creation | undefined,
  ) {
    this.definition = definition
    this.store = store
    this.home = store
    this.owner = store === undefined ? requester : undefined
  }

  /** Whether the bean is still under construction, and may request others. */
  get isInProgress(): boolean {
    return this.#state === 'creating'
  }

  /** The scoped bean that keeps this one alive: itself, or the root of its chain of owners. */
  get holder(): Creation | undefined {
    return this.store === undefined ? this.owner?.holder : this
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
    const holders = Array.from(this.#edges.dependents).filter(
      (one) => one.#edges.dependencies.get(this) === 'holds',
    )
    return holders.map(({ definition }) => definition.name)
  }

  /** Records that this creation is blocked on another. */
  waitFor(other: Creation): void {
    if (this.isInProgress) this.#link(other, 'waits')
  }

  /** From now on, beans in a cycle with this one may hold the reference that `factory` returns. */
  addSingletonFactory(factory: () => unknown): void {
    this.#singletonFactory = factory
  }

  /**
   * Returns the bean for `requester`, or the `SyncDeferred` to wait for.
   *
   * @throws {BeanError} the creation's error, or `in-creation` for an unresolvable cycle.
   */
  resolveFor(requester: Creation | undefined): unknown {
    if (this.#state === 'settled') return this.#bean
    if (this.#error !== undefined) throw this.#error
    const deferred = new SyncDeferred()
    if (requester?.isInProgress !== true) {
      this.#edges.waiters.add({ requester: undefined, deferred })
      return deferred
    }
    const cycle = this.#pathTo(requester, true)
    const mayHold =
      cycle !== undefined || (!this.isInProgress && this.#pathTo(requester) !== undefined)
    if (mayHold && this.#canExpose) {
      requester.#link(this, 'holds')
      return this.#reference()
    }
    const edge = cycle === undefined ? undefined : Creation.#breakableEdgeIn(cycle)
    requester.#link(this, 'waits')
    this.#edges.waiters.add({ requester, deferred })
    if (edge !== undefined) edge.dependency.#notifyWaiters(edge.dependent)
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
    for (const [other, kind] of this.#edges.dependencies) if (kind === 'waits') this.#unlink(other)
    const settled: Creation[] = []
    const pending: Creation[] = [this]
    for (let one = pending.pop(); one !== undefined; one = pending.pop()) {
      const group = one.#state === 'made' ? one.#group() : none
      settled.push(...group)
      for (const member of group) {
        member.#state = 'settled'
        for (const dependent of member.#edges.dependents) {
          if (dependent.#state === 'made') pending.push(dependent)
          dependent.#unlink(member)
        }
      }
    }
    return settled.sort((one, other) => one.#madeAt - other.#madeAt)
  }

  /** Fails the creation. Returns the completed beans that fail with it, because they hold it. */
  fail(cause: unknown): readonly Creation[] {
    const failed: Creation[] = []
    this.#error ??= BeanError.in(this.definition.name, cause)
    const pending: Creation[] = [this]
    for (let one = pending.pop(); one !== undefined; one = pending.pop()) {
      // A bean that is still under construction sees the error when it finishes.
      if (one !== this && one.isInProgress) continue
      if (one !== this) failed.push(one)
      one.#state = 'failed'
      for (const other of one.#edges.dependencies.keys()) one.#unlink(other)
      for (const dependent of one.#edges.dependents) {
        if (dependent.#edges.dependencies.get(one) === 'holds') {
          dependent.#error ??= BeanError.in(dependent.definition.name, one.#error)
          pending.push(dependent)
        }
        dependent.#unlink(one)
      }
    }
    return failed
  }

  /** Notifies all waiters that can proceed now. Their creations resume synchronously. */
  resumeWaiters(): void {
    if (this.#lazyEdges === undefined) return
    const pending = new Set<Creation>([this])
    for (const one of pending) {
      one.#notifyWaiters()
      // A made bean that holds this one may have waiters in a cycle that has closed only now.
      for (const dependent of one.#edges.dependents)
        if (dependent.#state === 'made') pending.add(dependent)
    }
  }

  /** @deprecated Use `isInProgress`. */
  get isMaking(): boolean {
    return this.isInProgress
  }

  /** @deprecated Use `resolveFor`. */
  giveTo(requester: Creation | undefined): unknown {
    return this.resolveFor(requester)
  }

  /** @deprecated Use `resumeWaiters`. */
  tell(): void {
    this.resumeWaiters()
  }

  /** With `only`, just this creation gets the bean or its early reference. */
  #notifyWaiters(only?: Creation): void {
    for (const waiter of this.#edges.waiters) {
      const { requester, deferred } = waiter
      if (only !== undefined && requester !== only) continue
      if (this.#state === 'creating' || this.#state === 'made') {
        if (requester?.isInProgress !== true || this.#pathTo(requester) === undefined) continue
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
    readonly dependent: Creation
    readonly dependency: Creation
  } {
    for (const [at, dependency] of cycle.entries()) {
      const dependent = cycle[at - 1]
      if (
        dependent !== undefined &&
        dependency.#canExpose &&
        dependent.#edges.dependencies.get(dependency) === 'waits'
      )
        return { dependent, dependency }
    }
    throw cycleError(cycle)
  }

  get #edges(): DependencyEdges {
    return (this.#lazyEdges ??= new DependencyEdges())
  }

  get #canExpose(): boolean {
    return this.#state !== 'creating' || this.hasSingletonFactory
  }

  /** The bean, or the early reference, or undefined if neither exists. */
  #reference(): unknown {
    if (!this.isInProgress) return this.#bean
    this.#earlyReference ??= this.#singletonFactory?.()
    return this.#earlyReference
  }

  #link(other: Creation, kind: 'waits' | 'holds'): void {
    this.#edges.dependencies.set(other, kind)
    other.#edges.dependents.add(this)
  }

  #unlink(other: Creation): void {
    this.#edges.dependencies.delete(other)
    other.#edges.dependents.delete(this)
  }

  /**
   * The dependency path from this creation to another.
   *
   * With `blockingOnly`, it follows only the edges that block a creation from settling.
   */
  #pathTo(goal: Creation, blockingOnly = false): readonly Creation[] | undefined {
    const cameFrom = new Map<Creation, Creation | undefined>([[this, undefined]])
    for (const one of cameFrom.keys()) {
      if (one === goal) break
      for (const [next, kind] of one.#edges.dependencies) {
        const isFollowed = !blockingOnly || kind === 'waits' || one.#state === 'made'
        if (isFollowed && !cameFrom.has(next)) cameFrom.set(next, one)
      }
    }
    if (!cameFrom.has(goal)) return undefined
    const path: Creation[] = []
    for (let at: Creation | undefined = goal; at !== undefined; at = cameFrom.get(at)) path.push(at)
    return path.toReversed()
  }

  /** This creation and everything that it holds. Empty if one of them is not made yet. */
  #group(): readonly Creation[] {
    if (this.#edges.dependencies.size === 0) return [this]
    const group = new Set<Creation>([this])
    for (const one of group) {
      if (one.isInProgress) return []
      for (const held of one.#edges.dependencies.keys()) group.add(held)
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
    remedy: 'inject one of these beans as a property, or inject it with lazy(…)',
    cycle,
  })
}
