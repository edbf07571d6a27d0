import { hasServer, type RunningServer, startServer } from '@lockstep/servers'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import { idempotentConsumer } from '../../src/outbox/idempotent-consumer.ts'
import { Outbox, type OutgoingMessage } from '../../src/outbox/outbox.ts'
import { SqlFences } from '../../src/tcc/sql-fences.ts'
import { Cut } from '../cut.ts'
import { balance, type Banks, closeBanks, foundBanks, openBanks } from './bank.ts'

describe.skipIf(!hasServer('postgres'))('messages in PostgreSQL', () => {
  deliversOnce('postgres', { fsync: 'off' })
})
describe.skipIf(!hasServer('mariadb'))('messages in MariaDB', () => {
  deliversOnce('mariadb', { 'innodb-flush-log-at-trx-commit': '2' })
})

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

function deliversOnce(
  kind: 'postgres' | 'mariadb',
  settings: Readonly<Record<string, string>>,
): void {
  let server: RunningServer
  let banks: Banks
  beforeAll(async () => {
    server = await startServer(kind, { settings })
    banks = await foundBanks(kind, server.url)
    await new Outbox(banks.east.database).create()
    await new SqlFences(banks.west.database).create()
  })
  afterAll(async () => {
    await closeBanks(banks)
    await server.stop()
  })
  beforeEach(async () => {
    for (const bank of Object.values(banks))
      await bank.query(`update account set balance = ${balance}`)
  })

  test('money arrives once, wherever a program vanishes', async () => {
    let isWhole = false
    let effects = 0
    while (!isWhole) {
      const cut = new Cut(++effects)
      const lost = openBanks(kind, server.url, cut.effect)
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
