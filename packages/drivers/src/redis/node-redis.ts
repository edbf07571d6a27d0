import { type Milliseconds, throwIfAborted } from '@lockstep/process'
import { hasMethods } from '../methods.ts'
import type { RedisAdapter } from './adapter.ts'

/** What Lockstep uses of a client, a pool or a cluster of `redis` (node-redis), to run scripts. */
export interface NodeRedisClient {
  eval(
    script: string,
    options: { readonly keys: string[]; readonly arguments: string[] },
  ): Promise<unknown>
  evalSha(
    digest: string,
    options: { readonly keys: string[]; readonly arguments: string[] },
  ): Promise<unknown>
}

/** What Lockstep uses of a connection of `redis` (node-redis) that only subscribes. */
export interface NodeRedisSubscriber {
  readonly isOpen: boolean
  on(event: 'error' | 'connect', heard: () => void): unknown
  connect(): Promise<unknown>
  subscribe(channel: string, heard: (message: string) => void): Promise<unknown>
  destroy(): void
}

interface FullClient extends NodeRedisClient {
  /** Counts the connections. */
  readonly socketEpoch?: number
  duplicate(): NodeRedisSubscriber
  /** Lends a client of a pool. */
  execute<Result>(work: (client: FullClient) => Result): Promise<Result>
  configGet(name: string): Promise<unknown>
  wait(replicas: number, forMs: Milliseconds): Promise<number>
}

export function nodeRedisAdapter(given: NodeRedisClient): RedisAdapter {
  const client = given as FullClient
  const has = (method: string): boolean => hasMethods(client, method)
  const isPool = has('execute') && !has('duplicate')
  const listen: RedisAdapter['listen'] = async (channel, heard, ended) => {
    const own = isPool ? await client.execute((lent) => lent.duplicate()) : client.duplicate()
    throwIfAborted(ended)
    ended.addEventListener('abort', () => {
      if (own.isOpen) destroy(own)
    })
    // The client connects again by itself. Without a listener, an error would end the program.
    own.on('error', () => undefined)
    // `destroy` misses a socket that is still connecting, and that socket would keep the program alive.
    own.on('connect', () => {
      if (ended.aborted) destroy(own)
    })
    await own.connect()
    await own.subscribe(channel, heard)
  }
  // `WAIT` counts the writes of its own connection. A pool or a cluster may have written on another one.
  const canWait = has('wait') && !isPool && !has('nodeClient')
  return {
    byText: (script, keys, values) =>
      client.eval(script, { keys: [...keys], arguments: [...values] }),
    byDigest: (digest, keys, values) =>
      client.evalSha(digest, { keys: [...keys], arguments: [...values] }),
    listen: isPool || has('duplicate') ? listen : undefined,
    wait: canWait ? (replicas, forMs) => client.wait(replicas, forMs) : undefined,
    configGet: async (name) => client.configGet(name),
    connection: () => client.socketEpoch,
  }
}

/** Version 4 calls it `disconnect`. */
function destroy(own: NodeRedisSubscriber & { disconnect?(): Promise<void> }): void {
  if (hasMethods(own, 'destroy')) own.destroy()
  else own.disconnect?.().catch(() => undefined)
}
