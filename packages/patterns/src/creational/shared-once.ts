/**
 * Singleton across threads: shared memory is initialised once, by double-checked locking.
 *
 * ```text
 * thread 1 ── ready? no ── lock ── ready? no ── make ── ready = 1 ── unlock
 * thread 2 ── ready? no ── lock … waits ………………………………………………… ready? yes ── unlock
 * thread 3 ………………………………………………………………………………………… ready? yes
 * ```
 *
 * Threads share bytes and not objects, so the singleton lies in a `SharedArrayBuffer`. After the
 * initialisation, each call costs one atomic read and takes no lock.
 *
 * The second check happens under the lock. Without it, thread 2 would run `make` again after its
 * wait.
 *
 * `make` writes its bytes first, and then the atomic `ready = 1`. A thread that reads 1 also sees
 * all bytes of `make`. In Java, `volatile` gives this guarantee.
 *
 * When not to use it: within one thread, use `once` of `singleton`. The main thread of a page may
 * not block in `Atomics.wait`.
 *
 * Lockstep does without: its worker threads share no memory. Each thread gets its own seeds
 * (`apps/cli/src/swarm-pool.ts`).
 */

const ready = 0
const lock = 1
const unlocked = 0
const locked = 1
const contended = 2

/**
 * How many int32 cells an initialisation needs. All cells must begin as zero.
 *
 * @example
 * ```ts
 * import { sharedOnce, sharedOnceCells } from '@lockstep/patterns/creational/shared-once'
 *
 * const cells = new Int32Array(new SharedArrayBuffer(sharedOnceCells * Int32Array.BYTES_PER_ELEMENT))
 * if (!sharedOnce(cells, () => {})) throw new Error('the first call runs make')
 * ```
 */
export const sharedOnceCells = 2

/**
 * Runs `make` if no thread has finished it yet. Returns whether `make` ran in this call.
 *
 * `cells` has `sharedOnceCells` elements on shared memory. If `make` throws, the error propagates and the
 * next caller tries again.
 *
 * `make` must not call `sharedOnce` on the same cells, because it would wait for itself. A thread that is
 * terminated during `make` leaves the lock taken.
 *
 * @example
 * ```ts
 * import { sharedOnce, sharedOnceCells } from '@lockstep/patterns/creational/shared-once'
 *
 * const cells = new Int32Array(new SharedArrayBuffer(sharedOnceCells * 4))
 * const table = new Int32Array(new SharedArrayBuffer(400))
 * const fill = () => table.forEach((_, n) => (table[n] = n * n))
 * if (!sharedOnce(cells, fill) || sharedOnce(cells, fill))
 *   throw new Error('only the first call runs fill')
 * ```
 */
export function sharedOnce(cells: Int32Array<SharedArrayBuffer>, make: () => void): boolean {
  if (Atomics.load(cells, ready) === 1) return false
  acquire(cells)
  try {
    if (Atomics.load(cells, ready) === 1) return false
    make()
    Atomics.store(cells, ready, 1)
    return true
  } finally {
    release(cells)
  }
}

/** A mutex of three states: only a contended lock pays for a wake-up. */
function acquire(cells: Int32Array<SharedArrayBuffer>): void {
  if (Atomics.compareExchange(cells, lock, unlocked, locked) === unlocked) return
  while (Atomics.exchange(cells, lock, contended) !== unlocked) Atomics.wait(cells, lock, contended)
}

function release(cells: Int32Array<SharedArrayBuffer>): void {
  if (Atomics.exchange(cells, lock, unlocked) === contended) Atomics.notify(cells, lock, 1)
}
