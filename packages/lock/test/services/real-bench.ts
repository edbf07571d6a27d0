import { systemClock } from '@lockstep/process'
import type { LockStore } from '../../src/core/lock-store.ts'
import { StoredLocks } from '../../src/core/stored-locks.ts'
import { type LockBench, silent } from '../lock-suite.ts'
import { Calm } from './calm.ts'

/** Locks in real servers, in real time. Every client has a store with connections of its own. */
export class RealBench implements LockBench {
  readonly #connect: (isSilent: boolean) => LockStore
  readonly #opened: LockStore[] = []
  readonly calm: Calm = new Calm()

  /** The session of a silent client must end soon, and those of all others should last. */
  constructor(connect: (isSilent: boolean) => LockStore) {
    this.#connect = connect
  }

  get store(): LockStore {
    return this.#open(true)
  }

  /** The client is patient, because a busy machine answers slowly. */
  client({ isSilent = false, ...named }: Parameters<LockBench['client']>[0] = {}): StoredLocks {
    const store = this.#open(isSilent)
    const own = isSilent
      ? { store, clock: silent(systemClock) }
      : { store: this.calm.watched(store) }
    return new StoredLocks({ ...own, ...named, answerMs: 60_000 })
  }

  async pass(ms: number): Promise<void> {
    await systemClock.sleep(ms)
    await this.settle()
  }

  settle(): Promise<void> {
    return this.calm.reached()
  }

  done<Result>(promise: Promise<Result>): Promise<Result> {
    return promise
  }

  async close(): Promise<void> {
    await Promise.all(this.#opened.splice(0).map((store) => store.close()))
  }

  #open(isSilent: boolean): LockStore {
    const store = this.#connect(isSilent)
    this.#opened.push(store)
    return store
  }
}
