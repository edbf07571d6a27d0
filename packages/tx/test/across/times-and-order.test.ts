import { systemClock } from '@lockstep/process'
import { expect, onTestFinished, test, vi } from 'vitest'
import { Coordinator } from '../../src/index.ts'
import { Service } from '../../src/services/index.ts'
import { Key, messageIn } from '../../src/services/token.ts'
import { joinSchema } from '../../src/services/wire.ts'
import { MemoryLog, MemoryResource } from '../memory-resource.ts'
import { handlerOf, isCall, Network, secret } from './network.ts'

const tx = 'lockstep/shop/life1/1'
const key = new Key('stock', secret)
const secrets = { shop: secret }

test.each([
  ['commit', ['0', '1', '2']],
  ['rollback', ['2', '1', '0']],
])('the parts of one resource %s in the order %j', async (decision, order) => {
  const ended: string[] = []
  const db = new MemoryResource({ before: (_, id) => void ended.push(id.slice(-1)) })
  const service = new Service({ name: 'stock', resources: { db }, secrets })
  const parts = [0, 1, 2].map((at) => [`stock.db.00000000-000000000${at}`, ''])
  const branches = [{ tx, decision, parts }]
  await service.answer({ token: key.sign('order', { do: 'end', branches, ms: 60_000 }) })
  expect(ended).toEqual(order)
})

test.each([
  [3_600_000, 50_000],
  [40_000, 40_000],
])(
  'a service with a timeout of 50 s that is allowed %i ms gives its branch %i',
  async (ms, most) => {
    const db = new MemoryResource()
    const begin = vi.spyOn(db, 'begin')
    const service = new Service({ name: 'stock', resources: { db }, secrets, timeoutMs: 50_000 })
    const token = key.sign('join', { tx, mode: 'xa', ms, hops: 1, call: 'one' })
    const request = new Request('http://stock/sell', { headers: { 'lockstep-transaction': token } })
    await handlerOf(service, (transaction) => transaction.on('db'))(request)
    expect(begin.mock.calls[0]?.[0].timeoutMs).toBeLessThanOrEqual(most)
  },
)

test('a call carries the time that its transaction has left', async () => {
  let now = systemClock.elapsed()
  const elapsed = vi.spyOn(systemClock, 'elapsed').mockImplementation(() => now)
  onTestFinished(() => elapsed.mockRestore())
  const network = new Network()
  const service = new Service({ name: 'stock', resources: {}, secrets })
  network.add(
    'stock',
    handlerOf(service, async () => null),
  )
  const allowed: number[] = []
  network.meddler = (request, pass) => {
    const token = request.headers.get('lockstep-transaction') ?? ''
    if (isCall(request, 'stock')) allowed.push(messageIn(token, joinSchema).ms)
    return pass(request)
  }
  const resources = { stock: network.remote('stock') }
  const shop = await Coordinator.open({
    name: 'shop',
    resources,
    log: new MemoryLog(),
    timeoutMs: 60_000,
  })
  onTestFinished(() => shop.close())
  await shop.run(async (transaction) => {
    const stock = await transaction.on('stock')
    await stock.fetch('/sell')
    now += 20_000
    await stock.fetch('/sell')
  })
  expect(allowed).toEqual([expect.closeTo(60_000, -1), expect.closeTo(40_000, -1)])
})
