import { Readable } from 'node:stream'
import { expect, test } from 'vitest'
import { existing } from '../../src/ioc/index.ts'
import {
  getMapping,
  HandlerInterceptor,
  postMapping,
  ReturnValueHandler,
} from '../../src/mvc/index.ts'
import { joinCallers } from '../../src/services/index.ts'
import { Transactions } from '../../src/transactions/index.ts'
import { serve } from './serve.ts'
import { coded } from '../coded.ts'

/** Serves one handler in a caller's transaction. `begun` counts the transactions of the service's own. */
async function joined(handlerOf, beansOf = () => []) {
  const begun: string[] = []
  const end = async () => undefined
  const transactions = new Transactions({
    begin: async () => begun.push('own'),
    commit: end,
    rollback: end,
  })
  const service = { hasTransaction: () => true, join: (_, __, work) => work("caller's") }
  const { beans } = joinCallers(service, transactions)
  const { ask, errors } = await serve([getMapping('/', [], handlerOf(transactions))], {
    beans: [...beans, ...beansOf(transactions)],
  })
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

test.each(['preHandle', 'postHandle', 'afterCompletion'])(
  '%s begins no transaction unasked',
  async (step) => {
    const around = (attributes) =>
      joined(
        () => () => 'sold',
        (transactions) => [
          existing(HandlerInterceptor, { [step]: () => transactions.run(() => true, attributes) }),
        ],
      )
    expect(await around({})).toMatchObject({
      status: 500,
      begun: [],
      errors: [{ code: 'no-transaction' }],
    })
    for (const attributes of [{ propagation: 'requires-new' }, { isReadOnly: true }])
      expect(await around(attributes)).toMatchObject({ body: 'sold', begun: ['own'] })
  },
)

const service = {
  hasTransaction: ({ path }) => path === '/events',
  join: (_, __, work) => work("caller's"),
  answer: async (body) => ({ token: body }),
}

test.each([
  [getMapping, '/lockstep'],
  [postMapping, '/lockstep'],
  [postMapping, '/事务'],
])(
  'no route and no envelope of the program gets between an order and its answer (%#)',
  async (mapping, path) => {
    const envelope = { supports: () => true, handleReturnValue: (data) => ({ code: 0, data }) }
    const { beans } = joinCallers(service, new Transactions({}), path)
    const { ask } = await serve([mapping('/{id}', [], () => 'route')], {
      beans: [...beans, existing(ReturnValueHandler, envelope)],
    })
    expect((await ask(`POST ${encodeURI(path)}`, {}, 'order')).body).toBe('{"token":"order"}')
  },
)

test('a path for orders that no request can have is refused', () => {
  expect(() => joinCallers(service, new Transactions({}), 'lockstep')).toThrow(
    coded('invalid-option'),
  )
})

test('a web stream that waits is cancelled when the caller leaves', async () => {
  const cancelled = Promise.withResolvers()
  const events = new ReadableStream({
    start: (queue) => queue.enqueue('a'),
    cancel: () => cancelled.resolve('cancelled'),
  })
  const { beans } = joinCallers(service, new Transactions({}))
  const { open } = await serve([getMapping('/events', [], () => events)], { beans })
  ;(await open('GET /events')).destroy()
  expect(await cancelled.promise).toBe('cancelled')
})
