/** Minimal declarations for untyped packages. */

declare module 'redlock' {
  import type { Redis } from 'ioredis'

  export default class Redlock {
    constructor(clients: readonly Redis[], options?: { readonly retryCount?: number })
    lock(resource: string, ttlMs: number): Promise<{ unlock(): Promise<void> }>
  }
}

declare module 'redlock-5' {
  import type { Redis } from 'ioredis'

  export default class Redlock {
    constructor(clients: readonly Redis[])
    acquire(resources: string[], ttlMs: number): Promise<{ release(): Promise<unknown> }>
    using(
      resources: string[],
      ttlMs: number,
      work: (signal: AbortSignal) => Promise<unknown>,
    ): Promise<unknown>
  }
}
