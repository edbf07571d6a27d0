import { attemptAll } from './attempts.ts'
import { BeanError, destructionFailed } from './bean-error.ts'
import type { Creation, ScopeStore } from './creation.ts'
import { awaitable } from './steps.ts'

/** The state of one bean name. */
class Slot {
  /** Set while the bean is not finished. */
  creation: Creation | undefined
  bean: unknown
  dispose: (() => unknown) | undefined
  /** The dependents of this bean. They must be destroyed first. */
  dependents: Set<string> | undefined
}

/**
 * The beans of one scope: all singletons, or the beans of one request or session.
 *
 * The store's owner must close it, which destroys its beans.
 */
export class BeanStore implements ScopeStore {
  readonly #slots = new Map<string, Slot>()
  /** The names of finished beans, in the order in which they were finished. */
  readonly #finished: string[] = []
  /** Pending disposals of beans that were created, but failed together with others. */
  readonly #disposals = new Set<Promise<unknown>>()
  #closing: Promise<void> | undefined

  /** Returns a finished bean. */
  get(name: string): unknown {
    return this.#slots.get(name)?.bean
  }

  /** Returns the creation in progress of an unfinished bean. */
  creationOf(name: string): Creation | undefined {
    return this.#slots.get(name)?.creation
  }

  /** Registers a new creation. @throws {BeanError} `closed` */
  begin(creation: Creation): void {
    if (this.#closing !== undefined) {
      throw new BeanError([creation.definition.name], {
        code: 'closed',
        problem: 'its scope has ended, so no new bean is created',
        remedy: 'ask for it before the scope is closed',
      })
    }
    this.#slotOf(creation.definition.name).creation = creation
  }

  /** Stores the bean of a settled creation. */
  keep({ definition, bean, dispose }: Creation): void {
    const slot = this.#slotOf(definition.name)
    slot.creation = undefined
    slot.bean = bean
    slot.dispose = dispose
    this.#finished.push(definition.name)
  }

  /** Drops a failed creation, so that the next request retries, and destroys its bean. */
  forget({ definition, dispose }: Creation): void {
    this.#slotOf(definition.name).creation = undefined
    if (dispose === undefined) return
    // Disposal errors are ignored, because they would hide the creation error from callers.
    const disposal: Promise<unknown> = attemptAll([dispose]).then(() =>
      this.#disposals.delete(disposal),
    )
    this.#disposals.add(disposal)
  }

  /** Records that the bean `dependent` depends on the bean `name`. */
  noteUse(name: string, dependent: string): void {
    const slot = this.#slotOf(name)
    slot.dependents ??= new Set()
    slot.dependents.add(dependent)
  }

  /** Sorts names topologically, dependencies first, and otherwise keeps their order. */
  inOrderOfUse(names: readonly string[]): readonly string[] {
    const dependencies = new Map<string, string[]>()
    for (const [name, { dependents = [] }] of this.#slots) {
      for (const dependent of dependents) {
        const known = dependencies.get(dependent)
        if (known === undefined) dependencies.set(dependent, [name])
        else known.push(name)
      }
    }
    const wanted = new Set(names)
    return postOrder(names, (name) => dependencies.get(name) ?? []).filter((name) =>
      wanted.has(name),
    )
  }

  /**
   * Destroys all beans, each before the beans that it uses. Waits for beans that are still being created.
   *
   * @throws {BeanError} `destruction-failed` after all callbacks have run.
   */
  close(): Promise<void> {
    this.#closing ??= this.#close()
    return this.#closing
  }

  #slotOf(name: string): Slot {
    const known = this.#slots.get(name)
    if (known !== undefined) return known
    const slot = new Slot()
    this.#slots.set(name, slot)
    return slot
  }

  async #close(): Promise<void> {
    const unfinished = [...this.#slots.values()].flatMap(({ creation }) => creation ?? [])
    await Promise.allSettled(
      unfinished.map(async (creation) => awaitable(creation.resolveFor(undefined))),
    )
    await Promise.all(this.#disposals)
    const names = this.#inOrderOfDestruction()
    const errors = await attemptAll(names.map((name) => () => this.#destroy(name)))
    if (errors.length > 0) throw destructionFailed('the scope', errors)
  }

  async #destroy(name: string): Promise<void> {
    const dispose = this.#slots.get(name)?.dispose
    this.#slots.delete(name)
    await dispose?.()
  }

  /** Newest first, but each bean after its dependents. */
  #inOrderOfDestruction(): readonly string[] {
    return postOrder(this.#finished.toReversed(), (name) => this.#slots.get(name)?.dependents ?? [])
  }
}

/** Depth-first post-order. It is iterative, because a dependency chain could overflow the call stack. */
function postOrder(
  names: readonly string[],
  childrenOf: (name: string) => Iterable<string>,
): readonly string[] {
  const order: string[] = []
  const seen = new Set<string>()
  const stack: { readonly name?: string; readonly rest: Iterator<string> }[] = [
    { rest: names.values() },
  ]
  for (let top = stack.at(-1); top !== undefined; top = stack.at(-1)) {
    const next = top.rest.next()
    if (next.done === true) {
      stack.pop()
      if (top.name !== undefined) order.push(top.name)
    } else if (!seen.has(next.value)) {
      seen.add(next.value)
      stack.push({ name: next.value, rest: childrenOf(next.value)[Symbol.iterator]() })
    }
  }
  return order
}
