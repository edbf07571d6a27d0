/** Two replicas of each service sell 50 items to 200 buyers, under kills, pauses and outages. */
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { hasServer, startServer, temporaryDirectory } from '@lockstep/servers'
import { describe, test } from 'vitest'
import { lockMs } from '../../../src/node/sale.ts'
import { startReadHolder } from './read-holder.ts'
import { items, RealSale } from './real-sale.ts'
import { Replicas } from './replicas.ts'

const riskMs = 150
const outageMs = 15_000

type AtEnd = (end: () => Promise<unknown>) => void

async function deploy(flags: readonly string[], atEnd: AtEnd) {
  const data = await temporaryDirectory('lockstep-shop-')
  atEnd(() => data.remove())
  const [database, redis] = await Promise.all([startServer('mariadb'), startServer('redis')])
  atEnd(() => Promise.all([database.stop(), redis.stop()]))
  const reads = await startReadHolder(database.url)
  atEnd(() => reads.close())
  const open = async (name: string, ...more: readonly string[]) => {
    const { url } = name === 'stock' ? reads : database
    const common = ['--database', url, '--risk-ms', String(riskMs), '--data', data.path]
    const replicas = new Replicas(['--only', name, ...common, ...flags, ...more])
    atEnd(() => replicas.close())
    await replicas.open()
    return replicas
  }
  const [stock, accounts] = await Promise.all([open('stock'), open('accounts')])
  const orders = await open(
    'orders',
    '--locks',
    redis.url,
    '--stock',
    stock.url,
    '--accounts',
    accounts.url,
  )
  const sale = new RealSale(orders.url)
  atEnd(async () => sale.stop())
  return { database, redis, reads, stock, accounts, orders, sale }
}

/** Which replica of a service gets the next request for a path, and which order service has sent it. */
async function next(service: Replicas, path: string) {
  const [replica, headers] = await once(service, path, { signal: AbortSignal.timeout(90_000) })
  const [token = ''] = String(headers['lockstep-transaction']).split('.')
  const caller = Buffer.from(token, 'base64url').includes('orders-2') ? 1 : 0
  return { replica: replica as number, caller }
}

/** Each fault strikes a purchase in flight. */
function faultsOf({
  database,
  redis,
  stock,
  accounts,
  orders,
}: Awaited<ReturnType<typeof deploy>>) {
  const crash = async (service: Replicas, replica: number) => {
    await service.kill(replica)
    await service.start(replica)
  }
  // The stock has read the count, and the holder of the lock cannot renew it.
  const pause = async () => {
    const { replica, caller } = await next(stock, '/take')
    await sleep(riskMs * 0.7)
    const resumes = [stock.pause(replica), orders.pause(caller)]
    await sleep(2 * lockMs)
    for (const resume of resumes) resume()
  }
  // Once the accounts have got their call, the next request to the stock is most likely the decision.
  const deciding = async () => ({
    ...(await next(accounts, '/pay')),
    at: await next(stock, '/lockstep'),
  })
  return [
    pause,
    async () => crash(orders, (await next(accounts, '/pay')).caller),
    async () => crash(stock, (await deciding()).at.replica),
    pause,
    async () => crash(orders, (await deciding()).caller),
    async () => crash(accounts, (await next(accounts, '/pay')).replica),
    async () => {
      await next(stock, '/take')
      await redis.kill()
      await redis.restart()
    },
    async () => {
      await deciding()
      await database.kill()
      await sleep(outageMs)
      await database.restart()
    },
    pause,
  ]
}

async function sell(flags: readonly string[], atEnd: AtEnd) {
  const shop = await deploy(flags, atEnd)
  const { sale } = shop
  const buyers: Promise<void>[] = []
  const arrive = (count: number) => {
    for (let n = 0; n < count; n++) buyers.push(sale.buyer(buyers.length + 1))
  }
  for (const fault of faultsOf(shop)) {
    arrive(4)
    await fault()
  }
  arrive(200 - buyers.length)
  await Promise.all(buyers)
  const audit = await sale.audit(shop.database.url)
  const services = [shop.orders, shop.stock, shop.accounts]
  const areRunning = await Promise.all(services.map((one) => one.areRunning()))
  return { sale, audit, areRunning }
}

/** The holder of the lock pauses after the stock is read, and goes on once another buyer has an item. */
async function sellDuringPause(flags: readonly string[], atEnd: AtEnd) {
  const { database, reads, stock, orders, sale } = await deploy(flags, atEnd)
  // The first purchase of each replica opens connections and reads catalogs, which the paused one has no time for.
  for (const buyer of [1, 2]) await sale.buyer(buyer)
  const read = Promise.all([next(stock, '/take'), reads.holdNext('amount')])
  const paused = sale.buyer(3)
  const [{ caller }, deliver] = await read
  const resume = orders.pause(caller)
  await sale.buyer(4)
  resume()
  deliver()
  await paused
  for (let buyer = 5; buyer <= items + 2; buyer++) await sale.buyer(buyer)
  return { sale, audit: await sale.audit(database.url) }
}

describe.runIf(hasServer('mariadb') && hasServer('redis'))('the shop on MySQL or MariaDB', () => {
  describe.for(['xa', 'at', 'tcc', 'saga'])('in %s', (mode) => {
    const timeout = 400_000

    test.concurrent('breaks no rule', { timeout }, async ({ expect, onTestFinished }) => {
      const { sale, audit, areRunning } = await sell(['--mode', mode], onTestFinished)
      // These need the simulator's queue, its record of rollbacks, or its test order.
      const unjudged = ['every queued request ends', 'nothing undersold', 'still selling']
      for (const [rule, verdict] of Object.entries(sale.verdicts()))
        if (!unjudged.includes(rule)) expect(verdict, rule).toMatchObject({ is: 'holds' })
      // A buyer may be told 'sold out' while the last item is reserved for an order that then fails.
      expect(audit.orders.length + audit.left).toBe(items)
      expect(audit.orders.length).toBeGreaterThan(items - 5)
      expect(sale.history.some(({ type }) => type === 'info')).toBe(true)
      expect(areRunning).toEqual([true, true, true])
    })

    test.concurrent('oversells without the fence', { timeout }, async ({
      expect,
      onTestFinished,
    }) => {
      const { sale, audit } = await sellDuringPause(['--mode', mode, '--no-fence'], onTestFinished)
      expect(sale.verdicts()['nothing oversold']).toMatchObject({ is: 'violated' })
      expect(audit.orders).toHaveLength(items + 1)
    })
  })
})
