import { getEventListeners } from 'node:events'
import { DatabaseSync } from 'node:sqlite'
import { expect, test } from 'vitest'
import { Outbox } from '../../src/index.ts'
import { publishBatch } from '../../src/outbox/batch.ts'
import { transactionsOf } from '../../src/local/transactions-of.ts'

const forever = () => new Promise<never>(() => {})
const refuse = () => Promise.reject(new Error('refused'))
const publishTimeoutMs = 7

async function outboxWith(...ids: readonly string[]) {
  const database = transactionsOf(new DatabaseSync(':memory:'))
  const outbox = new Outbox(database)
  await outbox.create()
  const send = (...more: readonly string[]) =>
    outbox.transaction(60_000, async (_, add) => {
      for (const id of more) await add({ id, topic: 'sales', body: { id } })
    })
  await send(...ids)
  return { outbox, send, database }
}

/** Relays until the outbox is empty. Pauses take no time, and `publish` times out only if `isLate` says so. */
async function relayed(outbox, options, isLate = () => false) {
  const stop = new AbortController()
  const pauses: number[] = []
  const sleep = async (ms) => {
    if (ms === publishTimeoutMs) return isLate() ? undefined : forever()
    return ms === 200 ? stop.abort() : pauses.push(ms)
  }
  const clock = { elapsed: () => 0, random: () => 0.25, sleep }
  await outbox.relay({ signal: stop.signal, clock, publishTimeoutMs, ...options })
  expect(getEventListeners(stop.signal, 'abort')).toEqual([])
  return pauses
}

test('pauses double up to a limit and begin anew for the next message, and `failed` names the message', async () => {
  const { outbox } = await outboxWith('a', 'b')
  const failures = { a: 10, b: 1 }
  const heard: string[] = []
  const pauses = await relayed(outbox, {
    publish: async ({ id }) => (failures[id]-- > 0 ? refuse() : undefined),
    failed: (error, { id }) => heard.push(`${id} ${error.message}`),
  })
  expect(pauses).toEqual([150, 300, 600, 1_200, 2_400, 4_800, 9_600, 15_000, 15_000, 15_000, 150])
  expect(heard).toEqual([...Array(10).fill('a refused'), 'b refused'])
})

test('a message that fails too often becomes a dead letter, which a person retries or discards', async () => {
  const { outbox } = await outboxWith('bad', 'flaky', 'worse', 'good')
  const calls: string[] = []
  const dead: string[] = []
  const publish = async ({ id }) => {
    const isFlaky = id === 'flaky' && !calls.includes(id)
    calls.push(id)
    if (isFlaky || id === 'bad' || id === 'worse') await refuse()
  }
  await relayed(outbox, { publish, attempts: 2, deadLettered: (_, { id }) => dead.push(id) })
  expect(calls).toEqual(['bad', 'bad', 'flaky', 'flaky', 'worse', 'worse', 'good'])
  const [bad, worse] = await outbox.deadLetters()
  expect([dead, bad, await outbox.deadLetters(bad)]).toMatchObject([
    ['bad', 'worse'],
    { body: { id: 'bad' } },
    [{ id: 'worse' }],
  ])
  const resolved = [
    outbox.resolve(bad, 'retry'),
    outbox.resolve(bad, 'retry'),
    outbox.resolve(worse, 'discard'),
  ]
  expect([await Promise.all(resolved), await outbox.deadLetters()]).toEqual([
    [true, false, true],
    [],
  ])
  const published = []
  await outbox.publishOnce(async (message) => void published.push(message))
  expect(published).toEqual([{ id: 'bad', topic: 'sales', body: { id: 'bad' } }])
})

test('a publish that never answers is aborted, reported and repeated', async () => {
  const { outbox } = await outboxWith('a')
  const signals: AbortSignal[] = []
  const heard = []
  const publish = (_, signal) => (signals.push(signal) === 1 ? forever() : Promise.resolve())
  await relayed(
    outbox,
    { publish, failed: (error) => heard.push(error.code) },
    () => heard.length === 0,
  )
  expect([heard, signals.map(({ aborted }) => aborted)]).toEqual([['timed-out'], [true, false]])
})

test('a relay that ends during a publish keeps that message, and only that one', async () => {
  const { outbox } = await outboxWith('a', 'b')
  const stop = new AbortController()
  const publish = async ({ id }) => (id === 'b' ? (stop.abort(), forever()) : undefined)
  await outbox.relay({
    publish,
    signal: stop.signal,
    attempts: 1,
    failed: () => expect.unreachable(),
  })
  expect(await outbox.publishOnce(async ({ id }) => expect(id).toBe('b'))).toBe(1)
})

test('more messages than one batch leave in their order', async () => {
  const ids = Array.from({ length: 205 }, (_, at) => `m${at}`)
  const { outbox } = await outboxWith(...ids)
  const published: string[] = []
  await relayed(outbox, { publish: async ({ id }) => void published.push(id) })
  expect(published).toEqual(ids)
})

test('a slow relay does not delete a message that has got the position of its own', async () => {
  const { outbox, send } = await outboxWith('a')
  await outbox.publishOnce(async () => {
    await outbox.publishOnce(async () => {})
    await send('b')
  })
  expect(await outbox.publishOnce(async () => {})).toBe(1)
})

test('a message cannot be sent after its transaction, or with a body that JSON would lose', async () => {
  const { outbox } = await outboxWith()
  const late = await outbox.transaction(60_000, async (_, send) => send)
  await expect(late({ id: 'a', topic: 't', body: 1 })).rejects.toMatchObject({
    code: 'transaction-over',
  })
  for (const message of [
    { id: 'a', topic: 't', body: new Set([1]) },
    { topic: 't', body: 1 },
  ])
    await expect(outbox.transaction(60_000, (_, send) => send(message))).rejects.toMatchObject({
      code: 'invalid-option',
    })
})

test('a slow broker ends a batch early, so that its deletions commit in time', async () => {
  const { database } = await outboxWith('a', 'b', 'c')
  let now = 0
  const clock = { elapsed: () => now, sleep: forever }
  const publish = async () => void (now += 3_000)
  expect(await publishBatch(database, { publish, clock, publishTimeoutMs })).toEqual({
    published: 2,
  })
})
