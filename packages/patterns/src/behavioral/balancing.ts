/**
 * Load balancing: two ways to choose one target of many.
 *
 * `roundRobin` spreads calls evenly. `rendezvous` sends equal keys to the same target, so a cache there is
 * reused. When a target leaves, only its keys move (Thaler and Ravishankar 1998).
 */

/** One of the targets that a balancer chooses from. */
export interface Target {
  readonly id: string
}

/**
 * Chooses the targets one after the other.
 *
 * @throws {RangeError} if the list is empty.
 *
 * @example
 * ```ts
 * import { roundRobin } from '@lockstep/patterns/behavioral/balancing'
 *
 * const nodes = [{ id: 'n1' }, { id: 'n2' }]
 * const picked = [0, 1, 2].map((turn) => roundRobin(nodes, turn).id)
 * if (picked.join() !== 'n1,n2,n1') throw new Error(picked.join())
 * ```
 */
export function roundRobin<T extends Target>(targets: readonly T[], turn: number): T {
  const target = targets[turn % targets.length]
  if (target === undefined) throw new RangeError('the list of targets is empty')
  return target
}

/**
 * Chooses the target that a key belongs to, by rendezvous hashing.
 *
 * Each target is hashed together with the key. The target with the largest hash wins.
 *
 * @throws {RangeError} if the list is empty.
 *
 * @example
 * ```ts
 * import { rendezvous } from '@lockstep/patterns/behavioral/balancing'
 *
 * const nodes = [{ id: 'n1' }, { id: 'n2' }, { id: 'n3' }]
 * const home = rendezvous('user-7')(nodes)
 * const without = nodes.filter((node) => node !== home)
 * const other = rendezvous('user-7')(without)
 * if (rendezvous('user-7')([...without, home]) !== home || other === home)
 *   throw new Error('only keys of the missing node move')
 * ```
 */
export function rendezvous(key: string): <T extends Target>(targets: readonly T[]) => T {
  return <T extends Target>(targets: readonly T[]): T => {
    let best: T | undefined
    let bestWeight = -1
    for (const target of targets) {
      const weight = hashOf(`${target.id.length} ${target.id}${key}`)
      // If two hashes are equal, the smaller id wins. So the order of the list does not matter.
      if (
        weight < bestWeight ||
        (weight === bestWeight && best !== undefined && best.id < target.id)
      )
        continue
      best = target
      bestWeight = weight
    }
    if (best === undefined) throw new RangeError('the list of targets is empty')
    return best
  }
}

/** FNV-1a with MurmurHash3's finalizer, so that similar names hash far apart. */
function hashOf(text: string): number {
  let hash = 0x811c9dc5
  for (let at = 0; at < text.length; at += 1) {
    hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193)
  }
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b)
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35)
  return (hash ^ (hash >>> 16)) >>> 0
}

/** @alias @deprecated Use `roundRobin`. */
export const inTurn: typeof roundRobin = roundRobin

/** @deprecated Use `Target`. */
export type Named = Target
