/** These wait for finalizers, which need a process that no other test file has used. */
import { setImmediate } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'
import { perpetualCache, weakCache } from '../../src/sql-session/index.ts'

test('a weak cache keeps its last hits, and gives up other values and their keys', async () => {
  setFlagsFromString('--expose-gc')
  const collect = runInNewContext('gc') as () => void
  const inner = perpetualCache<WeakRef<readonly [string]>>()
  const cache = weakCache(inner, 1)
  for (const key of ['old', 'new']) await cache.put(key, key).then(() => cache.get(key))
  for (let turn = 0; turn < 50 && (await inner.get('old')) !== undefined; turn++) {
    await setImmediate()
    collect()
    await cache.put('other', '')
  }
  expect(await inner.get('old')).toBeUndefined()
  expect([await cache.get('old'), await cache.get('new')]).toEqual([undefined, 'new'])
})
