/** During a rolling deploy, the scripts of release b4165398 and today's work on the same keys. */
import { readFileSync } from 'node:fs'
import { fc, test } from '@fast-check/vitest'
import type { RedisDriver } from '@lockstep/drivers'
import { VirtualTime } from '@lockstep/testing/virtual-time'
import { expect } from 'vitest'
import { RedisLockStore } from '../../src/redis/redis-lock-store.ts'
import { RedlockStore } from '../../src/redis/redlock/redlock-store.ts'
import { soundScripts, defaultArguments } from '../../src/redis/scripts.ts'
import { VirtualBench } from '../virtual-bench.ts'
import { ShakyMaster } from './shaky-master.ts'

const text = readFileSync(new URL('scripts-b4165398.lua', import.meta.url), 'utf8')
const released = new Map(
  text.split(/^-- /m).map((part) => [part.split('\n', 1)[0], part.replace(/.*/, '')]),
)

/** Sends what that release sent: its scripts, at most two keys, all values, and no word about eviction. */
function asReleased(master: ShakyMaster): RedisDriver {
  return {
    async eval(script, keys, sent) {
      const values = [...sent, ...defaultArguments.slice(sent.length).map(String)]
      const [name] = Object.entries(soundScripts).find(([, own]) => own === script) ?? []
      expect(keys[0]).toBe('lock:{r}')
      const ownValues = [...values.slice(0, 3), 'lock:turn:', ...values.slice(5)]
      const answer = await master.eval(
        released.get(name) ?? '',
        ['lock:{r}', 'lock:since'].slice(0, keys.length),
        ownValues,
      )
      return answer[0] === 'taken' ? [...answer, '0'] : answer
    },
    subscribe: (channel, heard) => master.subscribe(channel, heard),
    unsubscribe: (channel) => master.unsubscribe(channel),
  }
}

const caller = fc.record({
  isOld: fc.boolean(),
  atMs: fc.oneof(fc.nat(300), fc.constant(70_000)),
  holdMs: fc.nat(400),
})

test.prop([fc.constantFrom(1, 3), fc.array(caller, { minLength: 4, maxLength: 8 })], {
  numRuns: 20,
})('old and new callers hold a lock one at a time, with rising tokens', async (count, callers) => {
  const time = new VirtualTime()
  const servers = Array.from({ length: count }, () => new ShakyMaster(time, 1_767_225_600_000))
  const benchOf = (masters: readonly RedisDriver[]) =>
    new VirtualBench(
      time,
      count === 1
        ? new RedisLockStore({ redis: masters[0]! })
        : new RedlockStore({ masters, ttlMsMax: 300, clock: time }),
    )
  const [old, current] = [benchOf(servers.map(asReleased)), benchOf(servers)]
  const tokens: number[] = []
  let inside = 0
  const all = callers.map(async ({ isOld, atMs, holdMs }, at) => {
    await time.sleep(atMs)
    await (isOld ? old : current)
      .client({ client: `c${at}` })
      .using('r', { ttlMs: 300 }, async (lock) => {
        expect(++inside).toBe(1)
        tokens.push(lock.token)
        await time.sleep(holdMs)
        expect([inside--, lock.isHeld()]).toEqual([1, true])
      })
  })
  const ended = Promise.all(all)
  await Promise.race([ended, time.run(75_000)])
  await current.done(ended)
  expect(tokens.filter((token, at) => token <= (tokens[at - 1] ?? 0))).toEqual([])
})
