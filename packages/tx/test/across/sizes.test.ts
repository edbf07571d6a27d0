/** The limits of the wire are in bytes, whatever the text is. */
import { Readable } from 'node:stream'
import { expect, test } from 'vitest'
import { Coordinator } from '../../src/index.ts'
import { readBody } from '../../src/services/body.ts'
import { Service } from '../../src/services/index.ts'
import { MemoryLog, MemoryResource } from '../memory-resource.ts'
import { handlerOf, Network, posting, secret } from './network.ts'

test.each([
  [1, 20, 'invalid-option'],
  [1, 5, true],
  [12, 5, true],
])(
  '%i transactions with %i branches of Chinese evidence end as %s, and leave none prepared',
  async (transactions, calls, end) => {
    const db = new MemoryResource()
    const begin = db.begin.bind(db)
    db.begin = async (options) => ({
      ...(await begin(options)),
      changes: async () => '证'.repeat(800),
    })
    const network = new Network()
    const service = new Service({ name: 'stock', resources: { db }, secrets: { shop: secret } })
    network.add(
      'stock',
      handlerOf(service, (transaction) => transaction.on('db').then(() => null)),
    )
    const resources = { stock: network.remote('stock'), own: new MemoryResource() }
    await using shop = await Coordinator.open({ name: 'shop', resources, log: new MemoryLog() })
    const run = () =>
      shop.run(async (transaction) => {
        ;(await transaction.on('own')).write()
        const stock = await transaction.on('stock')
        for (let call = 0; call < calls; call++) await stock.fetch('/sell', posting({}))
      })
    const ends = Array.from({ length: transactions }, () =>
      run().then(
        ({ isComplete }) => isComplete,
        ({ code }) => code,
      ),
    )
    expect(new Set(await Promise.all(ends))).toEqual(new Set([end]))
    expect([...db.open]).toEqual([])
  },
)

const body = JSON.stringify({ token: '证'.repeat(30_000) })
const inPieces = (text: string) =>
  Readable.from(text.match(/.{1,1000}/g).map((one) => Buffer.from(one)))

test.each([[body], [Readable.from([body])], [inPieces(body)]])(
  'a body of 90,000 bytes is too large, although it has 30,000 characters: %#',
  (given) => expect(readBody(given)).rejects.toMatchObject({ code: 'too-large' }),
)
