import { VirtualTime } from '@lockstep/testing/virtual-time'
import { expect, test } from 'vitest'
import { postgresLocks } from '../../src/index.ts'

/** Locks at a server that accepts connections and never answers. */
function atSilentServer() {
  const time = new VirtualTime()
  const counts = { opened: 0, open: 0 }
  const connect = () => ({
    connect() {
      counts.opened++
      counts.open++
      return new Promise(() => undefined)
    },
    end: async () => void counts.open--,
    on: () => undefined,
    query: () => new Promise(() => undefined),
  })
  return { time, counts, locks: postgresLocks({ connect, clock: time }) }
}

test('a burst of callers opens 16 connections at a time, and ends each one that hangs', async () => {
  const { time, counts, locks } = atSilentServer()
  for (let round = 0; round < 2; round++) {
    const tries = Promise.allSettled(Array.from({ length: 100 }, () => locks.tryAcquire('r')))
    await time.run(1_000)
    expect(counts.open).toBe(16)
    await time.run(1_000)
    await tries
    expect([counts.open, time.sleeping]).toEqual([0, 0])
  }
})

test('a look that hangs is ended after a minute', async () => {
  const { time, counts, locks } = atSilentServer()
  const look = locks.holderOf('r').catch((error) => error.code)
  await time.run(60_000)
  expect([await look, counts]).toEqual(['unavailable', { opened: 1, open: 0 }])
})

test('close ends the connections that are still being opened', async () => {
  const { time, counts, locks } = atSilentServer()
  const calls = [locks.acquire('r'), locks.holderOf('r')].map((call) =>
    call.catch((error) => error.kind),
  )
  await time.run(100)
  await locks.close()
  expect([await Promise.all(calls), counts, time.sleeping]).toEqual([
    ['closed', 'closed'],
    { opened: 2, open: 0 },
    0,
  ])
})
