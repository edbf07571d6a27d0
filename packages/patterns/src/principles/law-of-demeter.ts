/**
 * The law of Demeter: talk to friends, not to friends of friends.
 *
 * ```text
 * this.#log.append()          a friend
 * this.#log.disk().file()     a friend of a friend
 * ```
 *
 * The line `a.b().c().d()` knows the structure of three objects. A change in any of them can break
 * the line. `strangersIn` finds call chains that reach too far. Friends are parameters, local
 * variables, new objects, and the fields of the object itself.
 *
 * Reading data is allowed, so members after the last call do not count. Fluent steps such as
 * `filter` and `map` return the same kind of object, so they do not count either.
 *
 * When not to use it: for code about the structure of other objects. A compiler must walk its
 * trees.
 *
 * Lockstep does not hold all of its code to this law. A fixed limit rewards detours, such as a field
 * that only shortens a chain.
 */
import { isAllowing } from '../callback-results.ts'

/** One step of a chain: a member that is read or called. */
export interface Link {
  readonly name: string
  readonly kind: 'read' | 'call'
}

/** A chain as in the source. `this.#log.last().term` is the root `this` with three links. */
export interface Chain {
  readonly root: string
  readonly links: readonly Link[]
}

/** The limits of the check. */
export interface DemeterOptions {
  /** The greatest number of steps from a friend to the last call. Default 1: `friend.call()`. */
  readonly depthMax?: number
  /** Names of calls that return the same kind of object. */
  readonly fluent?: ReadonlySet<string>
  /** Whether the first member of a root is a friend too. By default only for `this`. */
  readonly owns?: (root: string) => boolean
}

/** A chain that reaches too far. */
export interface Stranger<Found extends Chain = Chain> {
  readonly chain: Found
  readonly depth: number
  /** The chain as in the source: `this.#log.last().term`. */
  readonly text: string
}

/**
 * Returns the chains that reach further than `depthMax`, in their order. Linear in the links.
 *
 * @example
 * ```ts
 * import { strangersIn } from '@lockstep/patterns/principles/law-of-demeter'
 *
 * const call = (name: string) => ({ name, kind: 'call' }) as const
 * const found = strangersIn([
 *   { root: 'order', links: [call('total')] },
 *   { root: 'order', links: [call('customer'), call('address'), call('city')] },
 * ])
 * if (found[0]?.text !== 'order.customer().address().city()')
 *   throw new Error('the long chain is found')
 * if (found.length !== 1 || found[0].depth !== 3) throw new Error('only one chain is too long')
 * ```
 */
export function strangersIn<Found extends Chain>(
  chains: readonly Found[],
  options: DemeterOptions = {},
): readonly Stranger<Found>[] {
  const { depthMax = 1, fluent = new Set(), owns = (root) => root === 'this' } = options
  return chains.flatMap((chain) => {
    const { root, links } = chain
    const upToCall = links.slice(0, links.findLastIndex(({ kind }) => kind === 'call') + 1)
    const isOwned = isAllowing(owns(root)) && upToCall[0]?.kind === 'read'
    const counted = (isOwned ? upToCall.slice(1) : upToCall).filter(
      ({ name, kind }) => kind === 'read' || !fluent.has(name),
    )
    if (counted.length <= depthMax) return []
    return [{ chain, depth: counted.length, text: textOf(chain) }]
  })
}

function textOf({ root, links }: Chain): string {
  return [root, ...links.map(({ name, kind }) => (kind === 'call' ? `${name}()` : name))].join('.')
}
