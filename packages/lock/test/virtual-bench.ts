import { VirtualTime } from '@lockstep/testing/virtual-time'
import { expect } from 'vitest'
import type { LockStore } from '../src/core/lock-store.ts'
import { StoredLocks } from '../src/core/stored-locks.ts'
import { type LockBench, silent } from './lock-suite.ts'

/** Runs locks in virtual time. A promise that is not settled within an hour of it hangs. */
export class VirtualBench implements LockBench {
  readonly time: VirtualTime
  readonly store: LockStore
  readonly #storeOfClient: () => LockStore
  readonly #opened: StoredLocks[] = []
  #clients = 0
  #draws = 0

  /** All clients share the store, or each has one of its own, such as a session with a service. */
  constructor(time: VirtualTime, store: LockStore, storeOfClient = (): LockStore => store) {
    this.time = time
    this.store = store
    this.#storeOfClient = storeOfClient
  }

  client({ isSilent = false, client = `client ${++this.#clients}` } = {}): StoredLocks {
    const clock = isSilent ? silent(this.time) : this.time
    const locks = new StoredLocks({
      store: this.#storeOfClient(),
      clock,
      client,
      randomness: { draw: (bytes) => new DataView(bytes.buffer).setUint32(0, ++this.#draws) },
    })
    this.#opened.push(locks)
    return locks
  }

  /** Closes all clients, and checks that no timer of theirs outlasts the locks that they had. */
  async close(): Promise<void> {
    await this.done(Promise.all(this.#opened.splice(0).map((locks) => locks.close())))
    await this.time.run(120_000)
    expect(this.time.sleeping, 'the timers that are left').toBe(0)
  }

  pass(ms: number): Promise<void> {
    return this.time.run(ms)
  }

  settle(): Promise<void> {
    return this.time.run(50)
  }

  async done<Result>(promise: Promise<Result>): Promise<Result> {
    const settled = new AbortController()
    const settle = (): void => settled.abort()
    promise.then(settle, settle)
    await this.time.run(0)
    for (let passed = 0; !settled.signal.aborted; passed += 10) {
      if (passed > 3_600_000) throw new Error('nothing settles this promise')
      await this.time.run(10)
    }
    return promise
  }
}
