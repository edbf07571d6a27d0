import type { RunningServer } from '@lockstep/servers'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { idempotentConsumer } from '../../src/outbox/idempotent-consumer.ts'
import { Outbox, type OutgoingMessage } from '../../src/index.ts'
import { SqlFences } from '../../src/tcc/sql-fences.ts'
import { Cut } from '../cut.ts'
import { drained, tablesHold } from '../local/table-cases.ts'
import { balance, type BankKind, type Banks, closeBanks, foundBanks, openBanks } from './bank.ts'

const timeoutMs = 20_000

/** Takes money in the east, and sends it to the west. */
function send({ east }: Banks, id: string): Promise<void> {
  return new Outbox(east.database).transaction(timeoutMs, async (session, add) => {
    await session.query('update account set balance = balance - 1')
    await add({ id, topic: 'money', body: { amount: 1 } })
  })
}

/** Brings the money of all messages to the west. */
async function deliver({ east, west }: Banks): Promise<void> {
  const receive = idempotentConsumer(new SqlFences(west.database), 'bank', (session, { body }) => {
    const { amount } = body as { readonly amount: number }
    return session.query(`update account set balance = balance + ${amount}`)
  })
  await new Outbox(east.database).publishOnce(receive)
}

/** What holds in a server of this kind. */
export function outboxHolds(kind: BankKind, server: () => RunningServer): void {
  let banks: Banks
  beforeAll(async () => {
    banks = await foundBanks(kind, server().url)
    await new Outbox(banks.east.database).create()
    await new SqlFences(banks.west.database).create()
  })
  afterAll(async () => {
    await closeBanks(banks)
  })
  beforeEach(async () => {
    for (const bank of Object.values(banks))
      await bank.query(`update account set balance = ${balance}`)
  })

  tablesHold(() => banks.east.database)

  test('money arrives once, wherever a program vanishes', async () => {
    let isWhole = false
    let effects = 0
    while (!isWhole) {
      const cut = new Cut(++effects)
      const lost = openBanks(kind, server().url, cut.effect)
      const working = send(lost, `transfer ${effects}`).then(() => deliver(lost))
      isWhole = await Promise.race([working.then(() => true), cut.reached.then(() => false)])
      await closeBanks(lost)
      await deliver(banks)
      const [inEast, inWest] = await Promise.all([banks.east.state(), banks.west.state()])
      expect([effects, inEast.balance + inWest.balance]).toEqual([effects, 2 * balance])
    }
    expect(effects).toBeGreaterThan(10)
    expect((await banks.west.state()).balance).toBeGreaterThan(balance + 2)
  })

  test('messages leave in the order of their commits, also behind a savepoint', async () => {
    const outbox = new Outbox(banks.east.database)
    for (const first of ['select 1', 'savepoint own']) {
      const set = (price: number, between?: () => Promise<void>) =>
        outbox.transaction(timeoutMs, async (session, add) => {
          await session.query(first)
          await add({ id: `price ${price}`, topic: 'prices', body: price })
          await between?.()
          await session.query(`update account set reserved = ${price}`)
        })
      await set(1, () => set(2))
      expect(await drained(outbox)).toMatchObject([{ body: 2 }, { body: 1 }])
    }
  })

  test('of two relays at once, only one publishes each message', async () => {
    const ids = ['a', 'b', 'c']
    for (const id of ids) await send(banks, id)
    const published: string[] = []
    const publish = async ({ id }: OutgoingMessage) => void published.push(id)
    await Promise.all([1, 2].map(() => new Outbox(banks.east.database).publishOnce(publish)))
    expect(published).toEqual(ids)
  })

  test('messages keep their order, and a failure holds up all later ones', async () => {
    const outbox = new Outbox(banks.east.database)
    const published: string[] = []
    let isBroken = true
    const publish = ({ id }: OutgoingMessage): Promise<void> => {
      if (id === 'b' && isBroken) return Promise.reject(new Error('the broker is away'))
      published.push(id)
      return Promise.resolve()
    }
    for (const id of ['a', 'b', 'c', 'a']) await send(banks, id)
    await expect(outbox.publishOnce(publish)).rejects.toThrow('the broker is away')
    expect(published).toEqual(['a'])
    const ending = new AbortController()
    const failures: unknown[] = []
    const relaying = outbox.relay({
      publish,
      signal: ending.signal,
      failed: (error) => {
        failures.push(error)
        isBroken = false
      },
      pauseMs: 1,
    })
    await expect.poll(() => published).toEqual(['a', 'b', 'c'])
    ending.abort()
    await relaying
    expect(failures).toHaveLength(1)
  })
}
