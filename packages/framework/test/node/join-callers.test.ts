import { Readable } from 'node:stream'
import { expect, test } from 'vitest'
import { getMapping } from '../../src/mvc/index.ts'
import { joinCallers } from '../../src/services/index.ts'
import { Transactions } from '../../src/transactions/index.ts'
import { serve } from './serve.ts'

/** Serves one handler in a caller's transaction. `begun` counts the transactions of the service's own. */
async function joined(handlerOf) {
  const begun: string[] = []
  const end = async () => undefined
  const transactions = new Transactions({
    begin: async () => begun.push('own'),
    commit: end,
    rollback: end,
  })
  const service = { hasTransaction: () => true, join: (_, __, work) => work("caller's") }
  const { beans } = joinCallers(service, transactions)
  const { ask, errors } = await serve([getMapping('/', [], handlerOf(transactions))], { beans })
  return { ...(await ask('GET /')), begun, errors }
}

async function* selling(transactions, attributes = {}) {
  yield await transactions.run(() => 'sold', attributes)
}

test.each([
  ['an async generator', (parts) => parts],
  ['a stream of Node', (parts) => Readable.from(parts)],
  ['a web stream', (parts) => ReadableStream.from(parts)],
])('%s that runs after the vote begins no transaction unasked', async (_, wrap) => {
  expect(await joined((transactions) => () => wrap(selling(transactions)))).toMatchObject({
    status: 500,
    begun: [],
    errors: [{ code: 'no-transaction' }],
  })
  const own = { propagation: 'requires-new' }
  expect(await joined((transactions) => () => wrap(selling(transactions, own)))).toMatchObject({
    body: 'sold',
    begun: ['own'],
  })
})

test('work that the handler has left behind is refused too', async () => {
  const voted = Promise.withResolvers()
  let late
  const { begun } = await joined((transactions) => () => {
    late = voted.promise.then(() => transactions.run(() => 'sold'))
  })
  voted.resolve(undefined)
  await expect(late).rejects.toMatchObject({ code: 'no-transaction' })
  expect(begun).toEqual([])
})
