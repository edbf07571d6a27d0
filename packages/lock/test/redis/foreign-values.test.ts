import { expect, test } from 'vitest'
import { VirtualTime } from '../../../idgen/test/virtual-time.ts'
import { ScriptRunner } from '../../src/redis/script-runner.ts'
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
    const runner = new ScriptRunner({ redis, checksServer: false }, 'redlock')
    const claim = { resource: 'r', holder: 'a/1', ttlMs: 100, holdersMax: 1 }
    await expect(runner.run('ask', claim, [1, 100, 0, 0])).rejects.toMatchObject({
      kind: 'invalid',
      message: expect.stringContaining(key),
    })
    await runner.run('leave', claim).catch(() => undefined)
    expect(redis.server.call('GET', key)).toBe(value)
  },
)
