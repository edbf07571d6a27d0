import { platform } from '@lockstep/process/internal'
import { versionGuard } from '../version-guard.ts'
import type { RedisAdapter, RunScript } from './adapter.ts'
import type { RedisCommands } from './port.ts'

/** A script, because a cluster or a proxy can route it by its keys. `pcall` survives a refused `INFO`. */
const versionScript = `
local info = redis.pcall('INFO', 'server')
return {type(info) == 'string' and string.match(info, 'redis_version:([%d.]+)') or ''}`

const evictionScript = `
local info = redis.pcall('INFO', 'memory')
if type(info) ~= 'string' then return {} end
return {string.match(info, '%smaxmemory:0%s') and 'noeviction' or string.match(info, 'maxmemory_policy:(%S+)') or 'noeviction'}`

/** Uses `INFO`, because hosted servers forbid `CONFIG`. */
export async function readEvictionPolicy(
  evalScript: RunScript,
  key: string,
): Promise<string | undefined> {
  return toStrings(await evalScript(evictionScript, [key], []))[0]
}

const appendOnlyScript = `
local info = redis.pcall('INFO', 'persistence')
return {type(info) == 'string' and string.match(info, 'aof_enabled:(%d)') or ''}`

/** Only `CONFIG` tells how often the file is synced. Its reply is a list or a map, by client and protocol. */
export async function readSyncPolicy(
  { evalScript, configGet }: Pick<RedisAdapter, 'evalScript' | 'configGet'>,
  key: string,
): Promise<string | undefined> {
  if (toStrings(await evalScript(appendOnlyScript, [key], []))[0] === '0') return 'off'
  const setting = async (name: string): Promise<string | undefined> => {
    const reply = await configGet(name).catch(() => undefined)
    const values: readonly unknown[] =
      reply instanceof Map ? [...reply.values()] : Object.values(Object(reply) as object)
    return values.map(String).at(-1)
  }
  const pause = 'no-appendfsync-on-rewrite'
  const policy = await setting('appendfsync')
  return policy === 'always' && (await setting(pause)) === 'yes' ? pause : policy
}

/** Before version 5, a script that has read the time cannot write. */
export function checkingVersion(evalScript: RunScript): RunScript {
  const guard = versionGuard('Redis', '5')
  return (script, keys, values) =>
    guard(
      async () => toStrings(await evalScript(versionScript, keys, []))[0] ?? '',
      () => evalScript(script, keys, values),
    )
}

/** Sends a script's source once, and then only its digest, until the server's script cache loses it. */
export function cachingScripts({
  evalScript,
  evalSha,
}: Pick<RedisAdapter, 'evalScript' | 'evalSha'>): RedisCommands['eval'] {
  const digests = new Map<string, string>()
  return async (script, keys, values) => {
    const digest = digests.get(script)
    try {
      if (digest !== undefined) return toStrings(await evalSha(digest, keys, values))
    } catch (error) {
      // After any other error the script may have run.
      if (!(error instanceof Error && error.message.startsWith('NOSCRIPT'))) throw error
    }
    const [reply, known] = await Promise.all([evalScript(script, keys, values), sha1(script)])
    digests.set(script, known)
    return toStrings(reply)
  }
}

function toStrings(reply: unknown): readonly string[] {
  return Array.isArray(reply) ? reply.map(String) : [String(reply)]
}

/** The SHA-1 digest of a string in UTF-8, as 40 hexadecimal digits. */
async function sha1(text: string): Promise<string> {
  const bytes = new platform.TextEncoder().encode(text)
  const digest = new Uint8Array(await platform.crypto.subtle.digest('SHA-1', bytes))
  return Array.from(digest, (byte) => byte.toString(16).padStart(2, '0')).join('')
}
