import { fc, test } from '@fast-check/vitest'
import { beanMethod } from '@lockstep/framework/ioc'
import { describe, expect } from 'vitest'
import { Checkout, plainCheckout } from '../src/checkout.ts'
import { orderLife, Refusal } from '../src/order.ts'
import { OrderService } from '../src/order-service.ts'
import { OrderSteps } from '../src/order-steps.ts'
import { shopContext } from '../src/shop-context.ts'

const calls = ['id', 'lock', 'count', 'setCount', 'debit', 'insert'] as const

/** A shop in memory, in which one call fails. */
async function shopWith(failing: string | undefined, error: Error, left = 1) {
  const log: string[] = []
  const traced: string[] = []
  const call = async <Value>(name: string, value: Value) => {
    log.push(name)
    if (name === failing) throw error
    return value
  }
  const lock = { token: 7, release: () => call('release', true) }
  const tables = {
    stock: {
      count: ({ token }) => call('count', token === 7 ? left : Number.NaN),
      setCount: (_, count) => call('setCount', undefined).then(() => expect(count).toBe(left - 1)),
      decrement: () => call('decrement', true),
    },
    account: { debit: () => call('debit', true) },
    orders: { insert: () => call('insert', undefined) },
  } satisfies Parameters<typeof plainCheckout>[1]
  const context = shopContext(
    {
      ids: { next: () => call('id', 42n) },
      lock: { locks: { acquire: () => call('lock', lock) }, options: {}, isFenced: true },
      stock: 'read-then-write',
      checkRisk: () => Promise.resolve(),
    },
    [beanMethod(Checkout, [OrderSteps], (steps) => plainCheckout(steps, tables))],
    ({ buyer }, step) =>
      (hasFailed) =>
        traced.push(`${buyer} ${step}${hasFailed ? ' failed' : ''}`),
  )
  await context.refresh()
  return {
    answer: await context.getBean(OrderService).place({ request: 'first', buyer: 3 }),
    log,
    traced,
  }
}

describe('the order service', () => {
  test('places an order under the lock, and its aspect traces every step', async () => {
    expect(await shopWith(undefined, new Error('unused'))).toEqual({
      answer: { is: 'placed', order: '42' },
      log: [...calls, 'release'],
      traced: ['nextId', 'lockItem', 'takeItem', 'pay', 'record', 'run'].map((step) => `3 ${step}`),
    })
  })

  test.prop([fc.constantFrom(...calls)])(
    'refuses only what failed before the checkout, and releases every lock that it got',
    async (failing) => {
      const { answer, log, traced } = await shopWith(failing, new Error('no response'))
      const isEarly = failing === 'id' || failing === 'lock'
      expect(answer.is).toBe(isEarly ? 'refused' : 'in-doubt')
      expect(log.slice(log.indexOf(failing) + 1)).toEqual(isEarly ? [] : ['release'])
      expect(traced.at(-1)).toMatch(/failed$/)
    },
  )

  test('gives the buyer the reason of a refusal', async () => {
    const answers = [
      await shopWith(undefined, new Error('unused'), 0),
      await shopWith('setCount', new Refusal('stale-token')),
    ]
    expect(answers.map(({ answer }) => answer)).toEqual(
      ['sold-out', 'stale-token'].map((reason) => ({ is: 'refused', order: '42', reason })),
    )
  })

  test('every order reaches an answer', () => {
    expect([orderLife.unreachable(), orderLife.trapped(['placed', 'refused', 'in-doubt'])]).toEqual(
      [[], []],
    )
  })
})
