/** The buyers and the audit of a sale on real servers, recorded as the lab records them. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { HistoryEvent } from '@lockstep/process'
import { createConnection } from 'mysql2/promise'
import type { Audit } from '../../../lab/model/audit.ts'
import { judges } from '../../../lab/checks/judges.ts'
import type { ShopOp, ShopValue } from '../../../lab/model/work.ts'
import { price } from '../../../src/order.ts'
import { buy } from '../shop-process.ts'

export const items = 50
const balance = 100

export class RealSale {
  readonly history: HistoryEvent<ShopOp, ShopValue>[] = []
  readonly #url: string
  #ids = 0
  #isOver = false

  constructor(url: string) {
    this.#url = url
  }

  /** A buyer tries until the answer is definite. */
  async buyer(buyer: number): Promise<void> {
    while (!this.#isOver) {
      const end = this.#invoke({ type: 'buy', buyer })
      const answer = await buy(this.#url, buyer, 'the only purchase').catch(() => undefined)
      const type = answer?.is === 'refused' ? answer.reason : (answer?.is ?? 'no response')
      if (type === 'placed' || type === 'sold-out' || type === 'no-money') {
        const limit = type === 'no-money' ? Math.floor(balance / price) : items
        return end({ type: 'ok', value: { type, order: answer?.order ?? '', limit } })
      }
      end({ type: answer?.is === 'refused' ? 'fail' : 'info', why: type })
      await sleep(500)
    }
  }

  stop(): void {
    this.#isOver = true
  }

  /** Waits until no branch is unfinished, or else reports those that are stuck. */
  async audit(database: string): Promise<Audit> {
    const end = this.#invoke({ type: 'audit' })
    let value = await read(database)
    for (let tries = 0; tries < 300; tries++) {
      await sleep(200)
      const before = JSON.stringify(value)
      value = await read(database)
      if (value.stuck.length === 0 && JSON.stringify(value) === before) break
    }
    end({ type: 'ok', value })
    return value
  }

  verdicts() {
    return Object.fromEntries(judges.map((one) => [one.name, one.judge(this.history, {})]))
  }

  #invoke(op: ShopOp): (end: object) => void {
    const id = ++this.#ids
    const event = () => ({ id, client: `c${id}`, at: Math.round(performance.now() * 1_000) })
    this.history.push({ type: 'invoke', op, ...event() })
    return (end) => void this.history.push({ ...end, ...event() } as never)
  }
}

async function read(database: string): Promise<Audit> {
  const connection = await createConnection({
    uri: database,
    supportBigNumbers: true,
    bigNumberStrings: true,
  })
  const rows = async (sql: string) => (await connection.query(sql))[0] as Record<string, string>[]
  try {
    const unfinished = {
      xa: await rows('xa recover'),
      reserved: await rows("select 1 from test_orders.orders where state <> 'placed'"),
    }
    for (const service of ['orders', 'stock', 'accounts']) {
      Object.assign(unfinished, {
        [`${service} tcc`]: await rows(
          `select 1 from test_${service}.lockstep_fence where state = 'trying'`,
        ),
        [`${service} at`]:
          (await rows(`show tables from test_${service} like 'lockstep_change'`)).length === 0
            ? []
            : await rows(`select 1 from test_${service}.lockstep_change`),
      })
    }
    const accounts = await rows(`select * from test_accounts.account where balance <> ${balance}`)
    const orders = await rows("select * from test_orders.orders where state = 'placed'")
    return {
      type: 'audited',
      items,
      left: Number((await rows('select amount from test_stock.stock'))[0]?.['amount']),
      isOnePerBuyer: true,
      taken: [],
      orders: orders.map(({ id = '', buyer }) => ({ order: id, buyer: Number(buyer) })),
      spent: accounts.map((one) => [Number(one['buyer']), balance - Number(one['balance'])]),
      stuck: Object.entries(unfinished).flatMap(([at, found]) =>
        found.map(() => ({ at, buyer: 0 })),
      ),
    }
  } finally {
    await connection.end()
  }
}
