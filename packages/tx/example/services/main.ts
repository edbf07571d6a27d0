/**
 * Buys through three services in each of the four modes: once with too little money, once with enough.
 *
 * shop (the coordinator) → orders → stock and accounts. They share this process, and talk by HTTP.
 */
import { deepStrictEqual } from 'node:assert'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import type { Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { Coordinator } from '@lockstep/tx'
import { type RemoteService, remoteService } from '@lockstep/tx/services'
import { embeddedShop } from '../embedded.ts'
import { orderService, post, takingService } from './services.ts'

await using embedded = await embeddedShop()
const { resources, state, log } = embedded
const servers: Server[] = []

/** Starts a service that admits the transactions of 'shop' by a secret of its own. */
async function start(
  name: string,
  serverOf: (secrets: { shop: string }) => Server,
): Promise<RemoteService> {
  const secret = randomUUID()
  const server = serverOf({ shop: secret })
  servers.push(server)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return remoteService({
    name,
    secret,
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
  })
}

const stock = await start('stock', (secrets) =>
  takingService('stock', 'article', resources.stock, secrets),
)
const accounts = await start('accounts', (secrets) =>
  takingService('accounts', 'account', resources.accounts, secrets),
)
const orders = await start('orders', (secrets) =>
  orderService({ db: resources.orders, stock, accounts }, secrets),
)

const coordinator = await Coordinator.open({ name: 'shop', resources: { orders }, log })
try {
  for (const mode of ['xa', 'at', 'tcc', 'saga'] as const) {
    for (const price of [500, 5]) {
      const purchase = { id: `${mode} ${price}`, count: 2, price }
      const end = await coordinator
        .run(async (shop) => post(await shop.on('orders'), '/place', purchase), { mode })
        .then(
          () => 'committed',
          () => 'rolled back',
        )
      console.log(`${mode}, 2 articles at ${price}: ${end}`, JSON.stringify(await state()))
    }
  }
  const { stock: articles, accounts: money } = await state()
  deepStrictEqual([articles.free, money.free], [2, 60])
} finally {
  await coordinator.close()
  for (const server of servers) server.close()
}
