import { expect, onTestFinished, test } from 'vitest'
import { Coordinator } from '../../src/core/coordinator.ts'
import { SagaResource } from '../../src/saga/saga-resource.ts'
import { TccResource } from '../../src/tcc/tcc-resource.ts'
import { MemoryLog, MemoryResource } from '../memory-resource.ts'
import { MemoryFences, stockActions } from './memory-fences.ts'

async function opened(
  fences: Readonly<Record<'shop' | 'store', MemoryFences>>,
  log = new MemoryLog(),
) {
  const coordinator = await Coordinator.open({
    name: 'test',
    resources: {
      shop: new TccResource(fences.shop, stockActions),
      store: new TccResource(fences.store, stockActions),
      ledger: new MemoryResource(),
    },
    log,
    recoverEveryMs: 5,
    patienceMs: 50,
  })
  onTestFinished(() => coordinator.close())
  return coordinator
}

const founded = () => ({ shop: new MemoryFences(), store: new MemoryFences() })
const untouched = { free: 100, reserved: 0, sold: 0 }

test('all that was tried is confirmed, also beside a participant that prepares', async () => {
  const { shop, store } = founded()
  const coordinator = await opened({ shop, store })
  const { value, isComplete } = await coordinator.run(async (transaction) => {
    ;(await transaction.on('ledger')).write()
    await (await transaction.on('shop')).sell({ count: 2 })
    return await (await transaction.on('store')).sell({ count: 3 })
  })
  expect([value, isComplete]).toEqual([{ left: 97 }, true])
  expect([shop.stock.sold, store.stock.sold]).toEqual([2, 3])
})

test('an action that refuses cancels what the others have reserved', async () => {
  const { shop, store } = founded()
  const coordinator = await opened({ shop, store })
  const running = coordinator.run(async (transaction) => {
    await (await transaction.on('shop')).sell({ count: 2 })
    await (await transaction.on('store')).sell({ count: 101 })
  })
  await expect(running).rejects.toThrow('only 100 are left')
  expect([shop.stock, store.stock]).toEqual([untouched, untouched])
})

test('a failed try that the program ignored stops the commit', async () => {
  const { shop, store } = founded()
  const coordinator = await opened({ shop, store })
  const running = coordinator.run(async (transaction) => {
    const session = await transaction.on('shop')
    await session.sell({ count: 101 }).catch(() => undefined)
    await session.sell({ count: 1 }).catch(() => undefined)
  })
  await expect(running).rejects.toMatchObject({ code: 'rolled-back' })
  expect(shop.stock).toEqual(untouched)
})

test('what a dead program has tried is cancelled by its next life', async () => {
  const { shop, store } = founded()
  const log = new MemoryLog()
  log.lives.push('life1')
  const left = new TccResource(shop, stockActions)
  const { session } = await left.begin({ id: 'lockstep/test/life1/1/shop', timeoutMs: 100 })
  await session.sell({ count: 5 })
  const coordinator = await opened({ shop, store }, log)
  await coordinator.recover()
  expect(shop.stock).toEqual(untouched)
})

test('scenario 24: a confirm that fails is repeated until it succeeds, and nothing is cancelled', async () => {
  const { shop, store } = founded()
  let failures = 3
  const { sell } = stockActions
  const confirm: typeof sell.confirm = async (stock, input) => {
    if (failures-- > 0) throw new Error('the database is away')
    await sell.confirm(stock, input)
  }
  const coordinator = await Coordinator.open({
    name: 'test',
    resources: {
      shop: new TccResource(shop, { sell: { ...sell, confirm } }),
      store: new TccResource(store, stockActions),
    },
    log: new MemoryLog(),
    recoverEveryMs: 5,
  })
  onTestFinished(() => coordinator.close())
  await coordinator.run(async (transaction) => {
    await (await transaction.on('shop')).sell({ count: 1 })
    await (await transaction.on('store')).sell({ count: 1 })
  })
  await expect.poll(() => coordinator.status.unfinished).toEqual([])
  expect([shop.stock.sold, store.stock.sold]).toEqual([1, 1])
  expect(shop.stock.free).toBe(99)
})

test('what a single participant has reserved is free again if its confirm was lost', async () => {
  const { shop, store } = founded()
  const coordinator = await opened({ shop, store })
  const running = coordinator.run(async (transaction) => {
    await (await transaction.on('shop')).sell({ count: 1 })
    shop.isAway = true
  })
  await expect(running).rejects.toMatchObject({ code: 'outcome-unknown' })
  shop.isAway = false
  await expect.poll(() => shop.stock).toEqual(untouched)
  expect(coordinator.status.active).toEqual([])
})

test('what one mode left behind is cancelled by that mode, also if modes share a database', async () => {
  const shop = new MemoryFences()
  const log = new MemoryLog()
  log.lives.push('life1')
  const tcc = new TccResource(shop, stockActions)
  const { session } = await tcc.begin({ id: 'lockstep/test/life1/1/shop.tcc', timeoutMs: 100 })
  await session.sell({ count: 5 })
  const failures: unknown[] = []
  const coordinator = await Coordinator.open({
    name: 'test',
    resources: { shop: { saga: new SagaResource(shop, {}), tcc } },
    log,
    observer: { failed: (_, error) => failures.push(error) },
  })
  onTestFinished(() => coordinator.close())
  await coordinator.recover()
  expect(shop.stock).toEqual(untouched)
  expect(failures).toEqual([])
})
