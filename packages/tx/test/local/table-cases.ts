import { createHash } from 'node:crypto'
import { beforeEach, expect, test } from 'vitest'
import { Barrier, type Database, idempotentConsumer, Outbox, SqlFences } from '../../src/index.ts'
import { transactionsOf } from '../../src/local/transactions-of.ts'

const timeoutMs = 60_000
const dayMs = 86_400_000

/** What holds for the outbox and the fences in every database. */
export function tablesHold(database: () => Database): void {
  const run = (sql: string) =>
    transactionsOf(database()).transaction(timeoutMs, (_, rows) => rows(sql))
  beforeEach(async () => {
    await Promise.all([new Outbox(database()).create(), new SqlFences(database()).create()])
    await run('delete from lockstep_fence')
  })
  messagesHold(() => new Outbox(database()))
  fencesHold(() => new SqlFences(database()), run)
}

/** Publishes everything. */
export async function drained(outbox: Outbox<unknown>): Promise<readonly unknown[]> {
  const published = []
  await outbox.publishOnce(async (message) => void published.push(message))
  return published
}

function messagesHold(outbox: () => Outbox<unknown>): void {
  const sendAll = (messages) =>
    outbox().transaction(timeoutMs, async (_, send) => {
      for (const message of messages) await send(message)
    })

  test('messages that differ in any way all leave unchanged, and repeated ones leave once', async () => {
    const names = ['paid', 'Paid', 'paid ', '订单 17', "it's \\ é", 'lockstep:["paid"]']
    const messages = names.flatMap((id) =>
      ['shipping', '账单'].map((topic) => ({ id, topic, body: { text: `${id} 🙂` } })),
    )
    await sendAll(messages)
    await sendAll(messages)
    expect(await drained(outbox())).toEqual(messages)
  })

  test('a message goes with the savepoint that the work goes back to', async () => {
    await outbox().transaction(timeoutMs, async (session, send) => {
      await send({ id: 'before', topic: 't', body: 1 })
      await session.query('savepoint own')
      await send({ id: 'dropped', topic: 't', body: 1 })
      await session.query('rollback to savepoint own')
      await send({ id: 'after', topic: 't', body: 1 })
    })
    expect(await drained(outbox())).toMatchObject([{ id: 'before' }, { id: 'after' }])
  })

  test('business goes on while the broker has not answered', async () => {
    await sendAll([{ id: 'first', topic: 't', body: 1 }])
    await outbox().publishOnce(() => sendAll([{ id: 'second', topic: 't', body: 1 }]))
    expect(await drained(outbox())).toMatchObject([{ id: 'second' }])
  })

  test('a dead letter comes back whole', async () => {
    const message = { id: '订单', topic: 't', body: '汉' }
    await sendAll([message])
    const stop = new AbortController()
    const publish = () => Promise.reject(new Error('refused'))
    await outbox().relay({
      publish,
      attempts: 1,
      signal: stop.signal,
      deadLettered: () => stop.abort(),
    })
    expect(await drained(outbox())).toEqual([])
    for (const letter of await outbox().deadLetters()) await outbox().resolve(letter, 'retry')
    expect(await drained(outbox())).toEqual([message])
  })

  test('work that never ends is rolled back at its timeout', async () => {
    const stuck = outbox().transaction(20, (_, send) =>
      send({ id: 'stuck', topic: 't', body: 1 }).then(() => new Promise(() => {})),
    )
    await expect(stuck).rejects.toMatchObject({ code: 'timed-out' })
    expect(await drained(outbox())).toEqual([])
  })
}

function fencesHold(fences: () => SqlFences<unknown>, run): void {
  const age = (days: number) =>
    run(`update lockstep_fence set changed = changed - ${days * 86_400}`)
  const left = async () =>
    (await run('select branch from lockstep_fence')).map(({ branch }) => branch).toSorted()

  test('keys and results keep every character, at any length', async () => {
    const keys = ['订单', '账单', 'key', 'KEY', `${'x'.repeat(300)}a`, `${'x'.repeat(300)}b`]
    const barrier = new Barrier(fences())
    for (const key of keys) await barrier.run(key, async () => `${key} 🙂`)
    for (const key of keys) expect(await barrier.run(key, async () => 'again')).toBe(`${key} 🙂`)
    expect(await fences().read('订单')).toMatchObject({ state: 'confirmed' })
    const padded = await barrier.run('key ', async () => 'own').catch(({ code }) => code)
    expect(['own', 'invalid-option']).toContain(padded)
  })

  test('a cleanup keeps what is young, open, or a step of a saga that may still be open', async () => {
    const barrier = new Barrier(fences())
    const [open, ended, undone] = [1, 2, 3].map((number) => `lockstep/web/life/${number}/debit`)
    const put = (key, state) =>
      fences().change(key, timeoutMs, async () => ({
        value: 0,
        fence: { state, calls: [{ action: 'sell', input: 1, result: 1 }] },
      }))
    for (const key of [open, ended, undone, 'request']) await barrier.run(key, async () => 1)
    await barrier.undo(undone, async () => {})
    await idempotentConsumer(fences(), 'mail', async () => {})({ id: open, topic: 't', body: 1 })
    await put('lockstep/web/life/4/stock', 'confirmed')
    await put('trying', 'trying')
    await age(2)
    await barrier.run('young', async () => 1)
    await fences().removeOlderThan(dayMs)
    expect(await left()).toEqual([open, ended, 'request', 'trying', 'young'])
    await fences().removeOlderThan(dayMs, { hasEnded: async (key) => key === ended })
    expect(await left()).toEqual([open, 'request', 'trying', 'young'])
    await expect(fences().removeOlderThan(Number.NaN)).rejects.toMatchObject({
      code: 'invalid-option',
    })
  })

  test('a cleanup keeps the fence of a step whose key is hashed, until its saga has ended', async () => {
    const barrier = new Barrier(fences())
    const sagaKey = 'lockstep/web/life/1/debit'
    const digest = `charge-${createHash('sha256').update(sagaKey).digest('hex')}`
    await barrier.run(digest, async () => 1)
    await barrier.run('short', async () => 1, { sagaKey })
    await age(2)
    await fences().removeOlderThan(dayMs)
    expect(await left()).toEqual([digest, 'short'])
    await fences().removeOlderThan(dayMs, { hasEnded: (key) => key === sagaKey })
    expect(await left()).toEqual([digest])
    await expect(barrier.run('a', async () => 1, { sagaKey: digest })).rejects.toThrow('sagaKey')
  })

  test('a cleanup goes on past whole pages of fences that stay', async () => {
    const step = '[{"action":"step","input":null,"result":1}]'
    const rows = Array.from(
      { length: 1_100 },
      (_, at) => `('lockstep/web/life/${1_000 + at}/debit', 'confirmed', '${step}', 0)`,
    )
    await run(`insert into lockstep_fence (branch, state, calls, changed) values ${rows.join()}`)
    let asked = 0
    await fences().removeOlderThan(dayMs, { hasEnded: () => ++asked > 500 })
    expect([asked, (await left()).length]).toEqual([1_100, 500])
  })
}
