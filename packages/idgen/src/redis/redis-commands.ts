import { sha1 } from '../platform.ts'

/**
 * Everything that this package needs from Redis. `nodeRedis` and `ioRedis` make it from the client
 * that a program already has.
 */
export interface RedisCommands {
  /**
   * Runs a Lua script (`EVAL`) as one atomic step. Resolves with a list of strings. If it rejects,
   * the script may have run or not. Calls that overlap may run in any order.
   */
  eval(
    script: string,
    keys: readonly string[],
    values: readonly string[],
  ): Promise<readonly string[]>
}

/** The functions of a client or pool of `redis` (node-redis) that this package uses. */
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

/** Makes `RedisCommands` from a client of `redis` (node-redis). */
export function nodeRedis(client: NodeRedisClient): RedisCommands {
  return cachingScripts(
    (script, keys, values) => client.eval(script, { keys: [...keys], arguments: [...values] }),
    (digest, keys, values) => client.evalSha(digest, { keys: [...keys], arguments: [...values] }),
  )
}

/** The functions of an `ioredis` client that this package uses. */
export interface IoRedisClient {
  eval(script: string, keys: number, ...keysAndValues: string[]): Promise<unknown>
  evalsha(digest: string, keys: number, ...keysAndValues: string[]): Promise<unknown>
}

/**
 * Makes `RedisCommands` from a client of `ioredis`.
 *
 * By default, `ioredis` holds commands back while it has no connection. Set `maxRetriesPerRequest`
 * and `commandTimeout`, or callers will wait for a long time.
 */
export function ioRedis(client: IoRedisClient): RedisCommands {
  return cachingScripts(
    (script, keys, values) => client.eval(script, keys.length, ...keys, ...values),
    (digest, keys, values) => client.evalsha(digest, keys.length, ...keys, ...values),
  )
}

type Run = (...call: Parameters<RedisCommands['eval']>) => Promise<unknown>

/** Sends the text of a script once, and then its digest, until the server has forgotten the script. */
function cachingScripts(byText: Run, byDigest: Run): RedisCommands {
  const digests = new Map<string, string>()
  return {
    async eval(script, keys, values) {
      const digest = digests.get(script)
      try {
        if (digest !== undefined) return texts(await byDigest(digest, keys, values))
      } catch (error) {
        // After any other error the script may have run.
        if (!(error instanceof Error && error.message.startsWith('NOSCRIPT'))) throw error
      }
      const [answer, known] = await Promise.all([byText(script, keys, values), sha1(script)])
      digests.set(script, known)
      return texts(answer)
    },
  }
}

function texts(answer: unknown): readonly string[] {
  return Array.isArray(answer) ? answer.map(String) : [String(answer)]
}
