import type { RedisOptions } from 'ioredis'
import { UsageError } from '../terminal/usage.ts'

/** The ioredis connection settings for `--redis`. */
export interface RedisAddress {
  /** Names it in messages, without its password. */
  readonly hosts: string
  readonly url: string
  readonly options: Pick<RedisOptions, 'sentinels' | 'name' | 'sentinelRetryStrategy'>
}

const sentinelPort = 26_379

/** Parses the URL of one server, or `redis+sentinel://[USER:PASSWORD@]HOST:PORT,…/MASTER`. */
export function redisAddressOf(text: string): RedisAddress {
  const given = text.trim()
  if (/^rediss?:\/\//.test(given) && URL.canParse(given)) {
    return { hosts: new URL(given).host, url: given, options: {} }
  }
  const [, credentials = '', hosts = '', name] =
    /^redis\+sentinel:\/\/([^/]*@)?([^/@]+)\/([^/]+)$/.exec(given) ?? []
  const urls = hosts.split(',').map((host) => `redis://${credentials}${host}`)
  if (name === undefined || !urls.every((url) => URL.canParse(url))) {
    throw new UsageError(
      'Write --redis as redis://HOST:PORT, as rediss://HOST:PORT for TLS, or as redis+sentinel://HOST:PORT,HOST:PORT/MASTER.',
    )
  }
  const sentinels = urls.map((url) => {
    const { hostname, port } = new URL(url)
    return { host: hostname.replace(/^\[|\]$/g, ''), port: Number(port || sentinelPort) }
  })
  const sentinelRetryStrategy = (attempt: number): number => Math.min(100 * attempt, 2000)
  // With sentinels, ioredis takes only the credentials from the URL.
  return { hosts, url: urls[0] ?? '', options: { sentinels, name, sentinelRetryStrategy } }
}
