import { expect, test } from 'vitest'
import { BeanStore, component, DefaultBeanFactory, lazy, WorkScope } from '../../src/ioc/index.ts'
import { coded } from '../coded.ts'

let ended: number[] = []
let count = 0
class Basket {
  readonly id: number
  constructor() {
    count += 1
    this.id = count
  }
  [Symbol.dispose](): void {
    ended.push(this.id)
  }
  number(): number {
    return this.id
  }
}
class Shop {
  readonly basket: Basket
  constructor(basket: Basket) {
    this.basket = basket
  }
}

function shopWith(scope: string): {
  readonly factory: DefaultBeanFactory
  readonly requests: WorkScope
} {
  ended = []
  const requests = new WorkScope()
  const factory = new DefaultBeanFactory()
  factory.registerScope('request', requests)
  factory.register(component(Basket, [], { scope }), component(Shop, [lazy(Basket)]))
  return { factory, requests }
}

test('each request has its own bean, also after an await, and the bean ends with the request', async () => {
  const { factory, requests } = shopWith('request')
  const shop = factory.getBean(Shop)
  const request = () =>
    requests.run(async () => {
      const first = shop.basket.number()
      await Promise.resolve()
      expect(shop.basket.number()).toBe(first)
      expect(ended).not.toContain(first)
      return first
    })
  const ids = await Promise.all([request(), request()])
  expect(new Set(ids).size).toBe(2)
  expect(new Set(ended)).toEqual(new Set(ids))
  expect(ended).toHaveLength(2)
})

test('the error of the work counts, and not the error of the end', async () => {
  class Weak {
    [Symbol.dispose](): void {
      throw new Error('weak')
    }
  }
  const { factory, requests } = shopWith('request')
  factory.register(component(Weak, [], { scope: 'request' }))
  const request = (error?: Error) =>
    requests.run(() => {
      factory.getBean(Weak)
      if (error !== undefined) throw error
    })
  await expect(request(new Error('work'))).rejects.toThrow(/^work$/)
  await expect(request()).rejects.toThrow('weak')
})

test('a session keeps its beans from one request to the next, until its store is closed', async () => {
  const { factory, requests } = shopWith('request')
  const session = new BeanStore()
  const ids = [1, 2].map(() => requests.runIn(session, () => factory.getBean(Basket).id))
  expect(ids[0]).toBe(ids[1])
  expect(ended).toEqual([])
  await session.close()
  expect(ended).toEqual([ids[0]])
})

test('a scope that is unknown or not active is refused with its name', () => {
  const { factory } = shopWith('request')
  expect(() => factory.getBean(Basket)).toThrow(
    coded('inactive-scope', { message: expect.stringContaining('request') }),
  )
  expect(() => shopWith('tenant').factory.getBean(Basket)).toThrow(
    coded('inactive-scope', { message: expect.stringContaining('tenant') }),
  )
})

test('a singleton cannot keep the bean of one request', async () => {
  const { factory, requests } = shopWith('request')
  factory.replace(component(Shop, [Basket]))
  await requests.run(() => {
    expect(() => factory.getBean(Shop)).toThrow(
      coded('narrower-scope', { path: ['shop', 'basket'] }),
    )
    factory.replace(component(Shop, [Basket], { scope: 'prototype' }))
    expect(factory.getBean(Shop).basket).toBe(factory.getBean(Basket))
  })
})
