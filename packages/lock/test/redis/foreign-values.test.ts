import { VirtualTime } from '@lockstep/testing/virtual-time'
import { expect, test } from 'vitest'
import { Master } from '../../src/redis/redlock/master.ts'
import { ShakyMaster } from './shaky-master.ts'

test.for([
  ['lock:{r}', 'hello'],
  ['lock:{r}', '12'],
  ['lock:{r}', '12|mine'],
  ['lock:{r}', '12 apples|'],
  ['lock:since', 'Monday'],
  ['lock:run', 'mine'],
  ['lock:run', '12'],
] as const)(
  "the key %s with another program's value %s is refused, and stays",
  async ([key, value]) => {
    const redis = new ShakyMaster(new VirtualTime(), 0)
    redis.server.call('SET', key, value)
    const master = new Master({ redis, checksServer: false }, 100)
    const claim = { resource: 'r', holder: 'a/1', ttlMs: 100, holdersMax: 1 }
    await expect(master.vote(claim, 'waiting')).rejects.toMatchObject({
      kind: 'invalid',
      message: expect.stringContaining(key),
    })
    await master.leave(claim).catch(() => undefined)
    expect(redis.server.call('GET', key)).toBe(value)
  },
)
