/**
 * Circular dependencies: one bean of a circle gets an early reference to a bean that is not finished.
 *
 * Each bean that is being made is a `Creation`. It needs other creations in one of two ways:
 *
 * - It *waits* for a bean, and cannot go on without it.
 * - It *holds* a reference to a bean that is not finished, and goes on.
 *
 * ```text
 * a waits for b, b waits for c, c asks for a      if all of them waited, nobody would ever go on
 * ```
 *
 * One bean of such a circle must get an early reference. A bean can give one from the moment on when
 * its constructor or factory has returned. If no bean of the circle can, the circle is refused.
 *
 * A bean that holds an unfinished one is `made`, but only its circle gets it. It is `settled` when
 * everything that it holds is made too. If one bean of a circle fails, all that hold it fail. So
 * nobody keeps a reference to a broken bean.
 *
 * The result does not depend on who asks first, or on how long a factory takes.
 *
 * When not to use it: if a third bean can take what both beans need. A program without circles is easier
 * to understand.
 *
 * Lockstep has the three caches of Spring here. A `BeanStore` keeps the finished beans. Each `Creation`
 * keeps its early reference, and the factory of this reference.
 */
import type { AsyncVariable } from '@lockstep/process/internal'
import { asyncVariable } from './async-variable.ts'
import { BeanError } from './bean-error.ts'
import type { BeanDefinition } from './definition.ts'
import { Ending } from './steps.ts'

/** Keeps the beans of one scope. */
export interface Home {
  /** Keeps a bean that is settled. */
  keep(creation: Creation): void
  /** Forgets a creation that failed. */
  forget(creation: Creation): void
}

interface Waiter {
  readonly asker: Creation | undefined
  readonly ending: Ending
}

/** What connects an unfinished bean with others. */
class Ties {
  readonly needs = new Map<Creation, 'waits' | 'holds'>()
  readonly neededBy = new Set<Creation>()
  readonly waiters = new Set<Waiter>()
}

const none: readonly Creation[] = []

/** One bean on its way from nothing to a finished bean. */
export class Creation {
  readonly definition: BeanDefinition
  /** Where all callers of one scope find the bean. Undefined if each caller gets one of its own. */
  readonly home: Home | undefined
  /** The creation that gets the bean, if nobody else gets it. */
  readonly owner: Creation | undefined
  /** Ends the life of the bean, if there is anything to do. */
  dispose: (() => Promise<void>) | undefined
  #state: 'making' | 'made' | 'settled' | 'failed' = 'making'
  #bean: unknown
  #error: BeanError | undefined
  /** Makes the early reference on first use. */
  #singletonFactory: (() => unknown) | undefined
  #earlyReference: unknown
  /** Made on first use, because most beans need only finished beans. */
  #ties: Ties | undefined
  /** Counts all beans, so that the order of two beans is known. */
  static #madeCount = 0
  #madeAt = 0

  constructor(definition: BeanDefinition, home: Home | undefined, asker: Creation | undefined) {
    this.definition = definition
    this.home = home
    this.owner = home === undefined ? asker : undefined
  }

  /** Whether the bean is not made yet, and may still ask for others. */
  get isMaking(): boolean {
    return this.#state === 'making'
  }

  /** The shared bean that keeps this one alive: itself, or the one at the end of its owners. */
  get holder(): Creation | undefined {
    return this.home === undefined ? this.owner?.holder : this
  }

  /** The bean, as everybody gets it. */
  get bean(): unknown {
    return this.#bean
  }

  /** The reference that others hold already, or undefined. */
  get earlyReference(): unknown {
    return this.#earlyReference
  }

  /** Whether the bean exists, so that it can give an early reference. */
  get hasSingletonFactory(): boolean {
    return this.#singletonFactory !== undefined
  }

  /** The names of the beans that hold this one before it is finished. */
  get holders(): readonly string[] {
    const holders = Array.from(this.#tied.neededBy).filter(
      (one) => one.#tied.needs.get(this) === 'holds',
    )
    return holders.map(({ definition }) => definition.name)
  }

  /** Notes that this creation needs another one to go on. */
  waitFor(other: Creation): void {
    if (this.isMaking) this.#link(other, 'waits')
  }

  /** From now on, beans in a circle with this one may hold the reference that `make` returns. */
  addSingletonFactory(make: () => unknown): void {
    this.#singletonFactory = make
  }

  /**
   * Gives the bean to `asker`, or the `Ending` to wait for.
   *
   * @throws {BeanError} the reason if the creation failed. `in-creation` if nobody in a circle could go on.
   */
  giveTo(asker: Creation | undefined): unknown {
    if (this.#state === 'settled') return this.#bean
    if (this.#error !== undefined) throw this.#error
    const ending = new Ending()
    if (asker?.isMaking !== true) {
      this.#tied.waiters.add({ asker: undefined, ending })
      return ending
    }
    const circle = this.#wayTo(asker, true)
    const mayHold = circle !== undefined || (!this.isMaking && this.#wayTo(asker) !== undefined)
    if (mayHold && this.#canGive) {
      asker.#link(this, 'holds')
      return this.#reference()
    }
    const giver = circle === undefined ? undefined : Creation.#giverIn(circle)
    asker.#link(this, 'waits')
    this.#tied.waiters.add({ asker, ending })
    if (giver !== undefined) giver.needed.#tellWaiters(giver.user)
    return ending
  }

  /**
   * Ends the creation with its bean. Returns the creations that are settled by this, in the order in
   * which they were made.
   *
   * @throws {BeanError} if a bean that this one holds has failed.
   */
  finish(bean: unknown): readonly Creation[] {
    if (this.#error !== undefined) throw this.#error
    this.#bean = bean
    this.#state = this.#ties === undefined ? 'settled' : 'made'
    if (this.#ties === undefined) return [this]
    this.#madeAt = Creation.#madeCount++
    for (const [other, how] of this.#tied.needs) if (how === 'waits') this.#unlink(other)
    const settled: Creation[] = []
    const open: Creation[] = [this]
    for (let one = open.pop(); one !== undefined; one = open.pop()) {
      const group = one.#state === 'made' ? one.#group() : none
      settled.push(...group)
      for (const member of group) {
        member.#state = 'settled'
        for (const user of member.#tied.neededBy) {
          if (user.#state === 'made') open.push(user)
          user.#unlink(member)
        }
      }
    }
    return settled.sort((one, other) => one.#madeAt - other.#madeAt)
  }

  /**
   * Ends the creation without a bean. Returns the beans that fail with it, because they hold it. They
   * were made already.
   */
  fail(cause: unknown): readonly Creation[] {
    const lost: Creation[] = []
    this.#error ??= BeanError.in(this.definition.name, cause)
    const open: Creation[] = [this]
    for (let one = open.pop(); one !== undefined; one = open.pop()) {
      // A bean that is still being made hears of it at its end.
      if (one !== this && one.isMaking) continue
      if (one !== this) lost.push(one)
      one.#state = 'failed'
      for (const other of one.#tied.needs.keys()) one.#unlink(other)
      for (const user of one.#tied.neededBy) {
        if (user.#tied.needs.get(one) === 'holds') {
          user.#error ??= BeanError.in(user.definition.name, one.#error)
          open.push(user)
        }
        user.#unlink(one)
      }
    }
    return lost
  }

  /** Tells the end to all who wait and may know it now. Their creations go on at once. */
  tell(): void {
    if (this.#ties === undefined) return
    const open = new Set<Creation>([this])
    for (const one of open) {
      one.#tellWaiters()
      // A made bean that holds this one may have waiters in a circle that has closed only now.
      for (const user of one.#tied.neededBy) if (user.#state === 'made') open.add(user)
    }
  }

  /** With `only`, just this creation gets the bean or its early reference. */
  #tellWaiters(only?: Creation): void {
    for (const waiter of this.#tied.waiters) {
      const { asker, ending } = waiter
      if (only !== undefined && asker !== only) continue
      if (this.#state === 'making' || this.#state === 'made') {
        if (asker?.isMaking !== true || this.#wayTo(asker) === undefined) continue
        asker.#link(this, 'holds')
      }
      this.#tied.waiters.delete(waiter)
      if (this.#state === 'failed') ending.reject(this.#error)
      else ending.resolve(this.#reference())
    }
  }

  /**
   * Finds two beans of a circle, of which one waits and the other one can give a reference.
   *
   * @throws {BeanError} `in-creation` if there are none.
   */
  static #giverIn(circle: readonly Creation[]): {
    readonly user: Creation
    readonly needed: Creation
  } {
    for (const [at, needed] of circle.entries()) {
      const user = circle[at - 1]
      if (user !== undefined && needed.#canGive && user.#tied.needs.get(needed) === 'waits')
        return { user, needed }
    }
    throw circleOf(circle)
  }

  get #tied(): Ties {
    return (this.#ties ??= new Ties())
  }

  get #canGive(): boolean {
    return this.#state !== 'making' || this.hasSingletonFactory
  }

  /** The bean, or the early reference, or undefined if neither exists. */
  #reference(): unknown {
    if (!this.isMaking) return this.#bean
    this.#earlyReference ??= this.#singletonFactory?.()
    return this.#earlyReference
  }

  #link(other: Creation, how: 'waits' | 'holds'): void {
    this.#tied.needs.set(other, how)
    other.#tied.neededBy.add(this)
  }

  #unlink(other: Creation): void {
    this.#tied.needs.delete(other)
    other.#tied.neededBy.delete(this)
  }

  /**
   * The creations from this one to another, each of which needs the next.
   *
   * With `isBlocked`, none of them can end before the next one does.
   */
  #wayTo(goal: Creation, isBlocked = false): readonly Creation[] | undefined {
    const cameFrom = new Map<Creation, Creation | undefined>([[this, undefined]])
    for (const one of cameFrom.keys()) {
      if (one === goal) break
      for (const [next, how] of one.#tied.needs) {
        const counts = !isBlocked || how === 'waits' || one.#state === 'made'
        if (counts && !cameFrom.has(next)) cameFrom.set(next, one)
      }
    }
    if (!cameFrom.has(goal)) return undefined
    const way: Creation[] = []
    for (let at: Creation | undefined = goal; at !== undefined; at = cameFrom.get(at)) way.push(at)
    return way.toReversed()
  }

  /** This creation and everything that it holds. Empty if one of them is not made yet. */
  #group(): readonly Creation[] {
    if (this.#tied.needs.size === 0) return [this]
    const group = new Set<Creation>([this])
    for (const one of group) {
      if (one.isMaking) return []
      for (const held of one.#tied.needs.keys()) group.add(held)
    }
    return [...group]
  }
}

/** The creation whose constructor, factory or callback runs. What it asks for belongs to its circles. */
export const runningCreation: AsyncVariable<Creation> = asyncVariable()

/** The error of a circle in which each bean needs the next one before it exists. */
export function circleOf(way: readonly Creation[]): BeanError {
  const names = way.map(({ definition }) => definition.name)
  const first = names.slice(0, 1)
  const cycle = [...names, ...first]
  return new BeanError(first, {
    code: 'in-creation',
    problem: `it has a circular dependency: ${cycle.join(' → ')}`,
    remedy: 'inject one of these beans as a property, or ask for it by lazy(…)',
    cycle,
  })
}
