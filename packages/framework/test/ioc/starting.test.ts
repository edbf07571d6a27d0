/** The start of a context with real settings, long chains, and beans that run. */
import { expect, test } from 'vitest'
import { Aspect, autoProxyCreator, execution, within } from '../../src/aop/index.ts'
import { annotationConfig, PostConstruct, PreDestroy } from '../../src/decorators/index.ts'
import * as ioc from '../../src/ioc/index.ts'
import { coded } from '../coded.ts'

const { ApplicationContext, beanMethod, component, Lifecycle, Token } = ioc

async function started(options) {
  const context = new ApplicationContext(options)
  await context.refresh()
  return context
}

test.for([
  ['false', Boolean, false],
  [' Yes ', Boolean, true],
  [false, Boolean, false],
  ['', Number, 'fallback'],
  ['', String, ''],
  ['never', Boolean, 'invalid-property'],
  ['0x10', Number, 'invalid-property'],
  ['9007199254740991', Number, Number.MAX_SAFE_INTEGER],
  ['-9007199254740993', Number, 'invalid-property'],
  [2n ** 60n, Number, 'invalid-property'],
  ['1e21', Number, 1e21],
  ['9007199254740993', BigInt, 9007199254740993n],
  ['', BigInt, 'fallback'],
])('the property %o is read by %o as %o', async ([value, read, expected]) => {
  const Box = new Token('Box')
  const beans = [beanMethod(Box, [ioc.property('IT', read, 'fallback')], (it) => [it])]
  const found = await started({ properties: [{ IT: value }], beans }).then(
    (context) => context.getBean(Box)[0],
    ({ code }) => code,
  )
  expect(found).toBe(expected)
})

test('a condition finds a flag in the texts of the environment', () => {
  const holds = (IT) =>
    ioc.onProperty('IT', true)({ environment: new ioc.Environment([], [{ IT }]) })
  expect(['true', true, 'false'].map(holds)).toEqual([true, true, false])
})

test('a bean starts after those that it uses and stops before them, unless phases differ', async () => {
  const log = []
  const [Server, Service, Queue, Early] = ['server', 'service', 'queue', 'early'].map(
    (name) => new Token(name),
  )
  const running = (type, needs, phase = 0) => {
    const bean = { phase, start: () => log.push(type.name), stop: () => log.push(type.name) }
    return beanMethod(type, needs, () => bean, { provides: [Lifecycle] })
  }
  const service = beanMethod(Service, [Queue], () => ({}))
  const beans = [
    running(Server, [Service]),
    service,
    running(Queue, []),
    running(Early, [Server], -1),
  ]
  await (await started({ beans })).close()
  expect(log).toEqual(['early', 'queue', 'server', 'server', 'queue', 'early'])
})

test('a chain that is deeper than the call stack starts and ends', async () => {
  const tokens = Array.from({ length: 2_000 }, (_, at) => new Token(`bean${at}`))
  const ended = []
  const beans = tokens.map((token, at) =>
    beanMethod(token, tokens.slice(at + 1, at + 2), () => ({
      [Symbol.dispose]: () => ended.push(token),
    })),
  )
  await (await started({ beans })).close()
  expect(ended).toEqual(tokens)
})

test('a base class is set up first and torn down last, and no method runs twice', async () => {
  const log = []
  class Base {
    connect() {
      log.push('base')
    }
  }
  class Shop extends Base {
    warm() {
      log.push('shop')
    }
    afterPropertiesSet() {
      log.push('named twice')
    }
  }
  for (const mark of [PostConstruct, PreDestroy]) {
    mark(Base.prototype, 'connect', {})
    mark(Shop.prototype, 'warm', {})
  }
  PostConstruct(Shop.prototype, 'afterPropertiesSet', {})
  await (await started({ beans: [annotationConfig(), component(Shop)] })).close()
  expect(log).toEqual(['base', 'shop', 'named twice', 'shop', 'base'])
})

test.for(['interface', 'subclass'] as const)(
  'chained calls keep the advice of an %s proxy',
  async (kind) => {
    class Cart {
      add() {
        return this
      }
    }
    let advised = 0
    const aspect = ioc.existing(Aspect, { pointcut: within(Cart), before: () => advised++ })
    const context = await started({ beans: [autoProxyCreator({ kind }), aspect, component(Cart)] })
    context.getBean(Cart).add().add().add()
    expect(advised).toBe(3)
  },
)

test("a pointcut in AspectJ's syntax is refused, because it would match nothing", () => {
  expect(() => execution('* Orders.place(..)')).toThrow(coded('not-proxyable'))
})
