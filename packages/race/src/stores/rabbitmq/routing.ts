import { bindingOf, namesIn } from '../../proxy/amqp/declarations.ts'
import type { Method } from '../../proxy/amqp/frames.ts'

/**
 * The queues, exchanges and bindings that the service has made. A change of them is no step, and no reset undoes it. So
 * a replica may change them only while it starts or gets `setup`, which lasts until the search sends a request.
 */
export class Routing {
  /** Each queue, exchange and binding, with the queues and exchanges without which it ends. */
  readonly #parts = new Map<string, readonly string[]>()
  readonly #preparing = new Set<number>()

  allowChanges(replica: number): void {
    this.#preparing.add(replica)
  }

  forbidChanges(): void {
    this.#preparing.clear()
  }

  /** Follows a method, in which an empty name stands for `lastQueue`. Returns its description if it makes a forbidden change. */
  follow(method: Method, replica: number, lastQueue: string): string | undefined {
    const [, kind, verb] = /^(queue|exchange)\.(\w+)$/.exec(method.name) ?? []
    if (verb === undefined) return undefined
    const used = namesIn(method).slice(0, verb.endsWith('bind') ? 2 : 1)
    // The broker has its own exchanges already, and nobody else knows a queue that it names.
    if (verb === 'declare' && (!used[0]?.creates || /^(amq\.|$)/.test(used[0].name)))
      return undefined
    const names = used.map(
      ({ name }, at) => name || (at === 0 && kind === 'queue' ? lastQueue : ''),
    )
    const ends = used.map((one, at) => `${one.kind} ${names[at]}`)
    const binding = verb.endsWith('bind') ? bindingOf(method) : undefined
    const id = JSON.stringify([ends, binding])
    const { size } = this.#parts
    if (verb === 'declare' || verb === 'bind') this.#parts.set(id, ends)
    if (verb === 'unbind') this.#parts.delete(id)
    if (verb === 'delete')
      for (const [part, own] of this.#parts)
        if (own.some((end) => ends.includes(end))) this.#parts.delete(part)
    const hasChanged = verb === 'purge' || this.#parts.size !== size
    if (!hasChanged || this.#preparing.has(replica)) return undefined
    return [method.name, ...names, binding?.key ?? ''].join(' ').trimEnd()
  }
}
