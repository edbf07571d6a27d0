import { type Milliseconds, throwIfAborted } from '@lockstep/process'
import { hasMethods } from '../methods.ts'
import type { RedisAdapter } from './adapter.ts'

/** The scripting methods that Lockstep uses of a node-redis client, pool or cluster. */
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

/** The methods that Lockstep uses of a node-redis subscriber connection. */
export interface NodeRedisSubscriber {
  readonly isOpen: boolean
  on(event: 'error' | 'connect', listener: () => void): unknown
  connect(): Promise<unknown>
  subscribe(channel: string, listener: (message: string) => void): Promise<unknown>
  destroy(): void
}

interface FullClient extends NodeRedisClient {
  /** Counts the connections. */
  readonly socketEpoch?: number
  duplicate(): NodeRedisSubscriber
  /** Runs work with a client of a pool. */
  execute<Result>(work: (client: FullClient) => Result): Promise<Result>
  configGet(name: string): Promise<unknown>
  wait(replicas: number, forMs: Milliseconds): Promise<number>
}

export function nodeRedisAdapter(given: NodeRedisClient): RedisAdapter {
  const client = given as FullClient
  const has = (method: string): boolean => hasMethods(client, method)
  const isPool = has('execute') && !has('duplicate')
  const listen: RedisAdapter['listen'] = async (channel, listener, ended) => {
    const subscriber = isPool
      ? await client.execute((pooled) => pooled.duplicate())
      : client.duplicate()
    throwIfAborted(ended)
    ended.addEventListener('abort', () => {
      if (subscriber.isOpen) destroy(subscriber)
    })
    // The client reconnects by itself. Without a listener, an error would crash the process.
    subscriber.on('error', () => undefined)
    // `destroy` misses a socket that is still connecting, and that socket would keep the process alive.
    subscriber.on('connect', () => {
      if (ended.aborted) destroy(subscriber)
    })
    await subscriber.connect()
    await subscriber.subscribe(channel, listener)
  }
  // `WAIT` counts the writes of its own connection. A pool or a cluster may have written on another one.
  const canWait = has('wait') && !isPool && !has('nodeClient')
  return {
    evalScript: (script, keys, values) =>
      client.eval(script, { keys: [...keys], arguments: [...values] }),
    evalSha: (digest, keys, values) =>
      client.evalSha(digest, { keys: [...keys], arguments: [...values] }),
    listen: isPool || has('duplicate') ? listen : undefined,
    wait: canWait ? (replicas, forMs) => client.wait(replicas, forMs) : undefined,
    configGet: async (name) => client.configGet(name),
    connection: () => client.socketEpoch,
  }
}

/** Version 4 calls it `disconnect`. */
function destroy(subscriber: NodeRedisSubscriber & { disconnect?(): Promise<void> }): void {
  if (hasMethods(subscriber, 'destroy')) subscriber.destroy()
  else subscriber.disconnect?.().catch(() => undefined)
}
