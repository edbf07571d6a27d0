import { VirtualTime } from '@lockstep/testing/virtual-time'
import { describe, expect, test } from 'vitest'
import { Election } from '../../src/election/election.ts'
import type { Holder } from '../../src/core/locks.ts'
import type { LockStore } from '../../src/core/lock-store.ts'
import { MemoryLockStore } from '../../src/memory/memory-lock-store.ts'
import { QueueLockStore } from '../../src/queue/queue-lock-store.ts'
import { StoredLocks } from '../../src/core/stored-locks.ts'
import { QueueService } from '../queue/queue-service.ts'
import { forwarding } from '../forwarding.ts'
import { VirtualBench } from '../virtual-bench.ts'

const storesOf: Readonly<Record<string, (time: VirtualTime) => () => LockStore>> = {
  'locks in memory': (time) => {
    const store = new MemoryLockStore(time)
    return () => store
  },
  'the queues of a service': (time) => {
    const service = new QueueService(time, 5_000)
    return () => new QueueLockStore(service.open)
  },
}

describe.each(Object.keys(storesOf))('an election over %s', (kind) => {
  const time = new VirtualTime()
  const storeOfClient = storesOf[kind]?.(time) as () => LockStore
  const bench = new VirtualBench(time, storeOfClient())
  const electionOf = (client: string): Election => {
    const locks = new StoredLocks({ store: storeOfClient(), clock: time, client })
    return new Election({ locks, name: 'scheduler', clock: time })
  }

  test('has one leader at a time, and observers hear of each', async () => {
    const leaving = new AbortController()
    const seen: (Holder | undefined)[] = []
    const observing = (async () => {
      for await (const leader of electionOf('observer').observe(leaving.signal)) seen.push(leader)
    })()
    await time.run(1_500)
    const first = await bench.done(electionOf('n1').campaign())
    const next = electionOf('n2').campaign()
    await time.run(3_000)
    expect(first.isLeading()).toBe(true)
    await bench.done(first.resign())
    expect(first.isLeading()).toBe(false)
    const second = await bench.done(next)
    expect(second.term).toBeGreaterThan(first.term)
    await time.run(1_500)
    await bench.done(second.resign())
    await time.run(1_500)
    leaving.abort()
    await bench.done(observing)
    expect(seen).toEqual([
      undefined,
      { client: 'n1', token: first.term },
      { client: 'n2', token: second.term },
      undefined,
    ])
  })

  test('a candidate can give up', async () => {
    const first = await bench.done(electionOf('n1').campaign())
    const leaving = new AbortController()
    const waiting = electionOf('n2').campaign({ signal: leaving.signal })
    await time.run(100)
    leaving.abort('enough')
    await expect(bench.done(waiting)).rejects.toBe('enough')
    await bench.done(first.resign())
    await bench.done((await bench.done(electionOf('n3').campaign())).resign())
  })
})

test('a candidate campaigns on while the store fails, and stops if the name is wrong', async () => {
  const time = new VirtualTime()
  const store = new MemoryLockStore(time)
  let failures = 3
  const shaky: LockStore = {
    ...forwarding(store),
    ask: async (...question) => {
      if (failures-- > 0) throw new Error('connection refused')
      return store.ask(...question)
    },
  }
  const locks = new StoredLocks({ store: shaky, clock: time })
  const bench = new VirtualBench(time, store)
  const leadership = await bench.done(new Election({ locks, name: 'r', clock: time }).campaign())
  expect(leadership.isLeading()).toBe(true)
  await bench.done(leadership.resign())
  const nameless = new Election({ locks, name: '', clock: time })
  await expect(nameless.campaign()).rejects.toMatchObject({ code: 'invalid-option' })
  const observing = nameless.observe()
  await expect(observing.next()).rejects.toMatchObject({ code: 'invalid-option' })
})
