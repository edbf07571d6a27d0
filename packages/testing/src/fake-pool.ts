import { EventEmitter } from 'node:events'
import { Semaphore } from '@lockstep/process/async'

/** Imitates a `Pool` of `pg`. `pools` has it and its clones, as long as they are open. */
export function fakePool(max: number) {
  const pools = new Set<object>()
  class Pool extends EventEmitter {
    readonly options: { readonly max: number }
    readonly #free: Semaphore
    constructor(options: { readonly max: number }) {
      super()
      this.options = options
      this.#free = new Semaphore(options.max)
      pools.add(this)
    }
    async connect() {
      const release = await this.#free.acquire()
      return { query: async () => ({ rows: [] }), release, on: () => undefined }
    }
    async query() {
      const client = await this.connect()
      return await client.query().finally(client.release)
    }
    end() {
      pools.delete(this)
    }
  }
  return { pool: new Pool({ max }), pools }
}
