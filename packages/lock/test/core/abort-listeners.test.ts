import { getEventListeners } from 'node:events'
import { expect, test } from 'vitest'
import { MemoryLockStore } from '../../src/memory/memory-lock-store.ts'
import { StoredLocks } from '../../src/core/stored-locks.ts'

test('the locks of one session give its signal one listener, and all hear of its end', async () => {
  const session = new AbortController()
  const store = new MemoryLockStore()
  const ask = store.ask.bind(store)
  store.ask = async (...asked) => ({
    ...(await ask(...asked)),
    session: { ttlMs: 60_000, ended: session.signal },
  })
  await using locks = new StoredLocks({ store })
  await (await locks.acquire('first')).release()
  expect(getEventListeners(session.signal, 'abort')).toHaveLength(0)
  const held = await Promise.all(Array.from({ length: 12 }, (_, at) => locks.acquire(`${at}`)))
  await held.pop()?.release()
  expect(getEventListeners(session.signal, 'abort')).toHaveLength(1)
  session.abort()
  expect(held.filter((lock) => !lock.signal.aborted)).toEqual([])
})
