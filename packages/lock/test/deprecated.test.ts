import { expect, test } from 'vitest'
import {
  ioRedisClusterConnection,
  ioRedisConnection,
  nodeRedisClusterConnection,
  nodeRedisConnection,
} from '../src/index.ts'
import { etcdLocks } from '../src/node/index.ts'

test.for([
  [ioRedisConnection, 'evalsha', 1],
  [ioRedisClusterConnection, 'evalsha', undefined],
  [nodeRedisConnection, 'evalSha', 1],
  [nodeRedisClusterConnection, 'evalSha', undefined],
] as const)('adapter %# sends only its own script', async ([adapt, byDigest, replicas]) => {
  const sent: string[] = []
  const run = async (script: string) => [sent.push(script)]
  const redis = adapt({ eval: run, [byDigest]: run, wait: async () => 1 })
  await redis.eval('own', [], [])
  expect(sent).toEqual(['own'])
  expect(await redis.wait?.(1, 1)).toBe(replicas)
})

test('etcdLocks takes the address as url', async () => {
  const fetch = async (url) => new Response(url, { status: 500 })
  await expect(etcdLocks({ url: 'gateway', fetch }).holderOf('r')).rejects.toThrow('gateway/v3/')
})
