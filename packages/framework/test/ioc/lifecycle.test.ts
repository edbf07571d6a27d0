import { proxied, remote } from '@lockstep/patterns/structural/proxy'
import { describe, expect, test } from 'vitest'
import {
  type BeanFactory,
  beanMethod,
  type BeanPostProcessor,
  component,
  constant,
  DefaultBeanFactory,
  Token,
} from '../../src/ioc/index.ts'
import { coded } from '../coded.ts'

class Told {
  readonly log: string[]
  #friend: Friend | undefined
  constructor(log: readonly string[] = []) {
    this.log = log as string[]
    this.log.push('constructor')
  }
  set friend(friend: Friend) {
    this.#friend = friend
    this.log.push('property')
  }
  get friend(): Friend | undefined {
    return this.#friend
  }
  setBeanName(name: string): void {
    this.log.push(`setBeanName ${name}`)
  }
  setBeanFactory(factory: BeanFactory): void {
    this.log.push(`setBeanFactory ${factory.containsBean('told')}`)
  }
  async afterPropertiesSet(): Promise<void> {
    await Promise.resolve()
    this.log.push('afterPropertiesSet')
  }
  open(): void {
    this.log.push('open')
  }
  afterSingletonsInstantiated(): void {
    this.log.push('afterSingletonsInstantiated')
  }
  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.resolve()
    this.log.push('asyncDispose')
  }
  close(): void {
    this.log.push('close')
  }
}
class Friend {
  told?: Told
}

/** Writes each of its steps for one bean. */
function writing(log: string[], watched: string): BeanPostProcessor {
  const step = (name: string) => (_: unknown, definition: { readonly name: string }) => {
    if (definition.name === watched) log.push(name)
  }
  return {
    postProcessBeforeInstantiation: (definition) => step('before instantiation')('', definition),
    postProcessMergedBeanDefinition: (definition) => step('merged definition')('', definition),
    postProcessAfterInstantiation: step('after instantiation'),
    postProcessProperties: (_, bean, definition) => step('properties')(bean, definition),
    postProcessBeforeInitialization: step('before initialization'),
    postProcessAfterInitialization: step('after initialization'),
    postProcessBeforeDestruction: step('before destruction'),
  }
}

const options = {
  properties: { friend: Friend },
  initMethod: 'open',
  destroyMethod: 'close',
} as const

test('the callbacks of a bean run in the order of Spring', async () => {
  const factory = new DefaultBeanFactory()
  const log: string[] = []
  factory.addBeanPostProcessor(writing(log, 'told'))
  factory.register(component(Told, [constant(log)], options), component(Friend))
  await factory.makeSingletons()
  await factory.close()
  expect(log).toEqual([
    'before instantiation',
    'constructor',
    'merged definition',
    'after instantiation',
    'properties',
    'property',
    'setBeanName told',
    'setBeanFactory true',
    'before initialization',
    'afterPropertiesSet',
    'open',
    'after initialization',
    'afterSingletonsInstantiated',
    'before destruction',
    'asyncDispose',
    'close',
  ])
})

test('a prototype is initialized but never destroyed', async () => {
  const factory = new DefaultBeanFactory()
  factory.register(component(Told, [], { ...options, scope: 'prototype' }), component(Friend))
  const { log } = await factory.getBeanAsync(Told)
  await factory.close()
  expect(log.slice(-1)).toEqual(['open'])
})

test('the stand-in of a remote object gets no callbacks', async () => {
  const sent: string[] = []
  const there = remote<Friend>(async (method) => sent.push(method))
  const factory = new DefaultBeanFactory()
  factory.register(beanMethod(new Token<unknown>('there'), [], () => there))
  expect(await factory.getBeanAsync('there')).toBe(there)
  await factory.close()
  expect(sent).toEqual([])
})

test('a method that two mechanisms name runs once', async () => {
  const factory = new DefaultBeanFactory()
  factory.register(component(Told, [], { initMethod: 'afterPropertiesSet' }))
  const { log } = await factory.getBeanAsync(Told)
  expect(log.filter((line) => line === 'afterPropertiesSet')).toHaveLength(1)
})

test('every callback of the end runs, and then their errors are thrown together', async () => {
  class Weak {
    [Symbol.dispose](): void {
      throw new Error('weak')
    }
  }
  const log: string[] = []
  const factory = new DefaultBeanFactory()
  factory.register(component(Told, [constant(log)], { destroyMethod: 'close' }), component(Weak))
  await factory.makeSingletons()
  await expect(factory.close()).rejects.toThrow('weak')
  expect(log.slice(-2)).toEqual(['asyncDispose', 'close'])
  expect(() => factory.getBean(Told)).toThrow(coded('closed'))
})

describe('a post-processor', () => {
  test('may give a substitute, and may keep the container from filling properties', () => {
    const factory = new DefaultBeanFactory()
    const substitute = new Friend()
    factory.addBeanPostProcessor({
      postProcessBeforeInstantiation: ({ name }) => (name === 'friend' ? substitute : undefined),
      postProcessAfterInstantiation: () => false,
    })
    factory.register(component(Friend), component(Bare, [], { properties: { friend: Friend } }))
    expect(factory.getBean(Friend)).toBe(substitute)
    expect(factory.getBean(Bare).friend).toBeUndefined()
  })

  class Bare {
    friend?: Friend
  }
  const circle = [
    component(Friend, [], { properties: { told: Told } }),
    component(Told, [], { properties: { friend: Friend } }),
  ]
  const wrapped = <T extends object>(bean: T): T => proxied(bean, ({ proceed }) => proceed())

  test('wraps a bean of a circle once, and everybody gets the same object', async () => {
    const factory = new DefaultBeanFactory()
    const early = new Set<unknown>()
    factory.addBeanPostProcessor({
      getEarlyBeanReference: (bean) => {
        early.add(bean)
        return wrapped(bean as object)
      },
      postProcessAfterInitialization: (bean) => (early.has(bean) ? bean : wrapped(bean as object)),
    })
    factory.register(...circle)
    const friend = await factory.getBeanAsync(Friend)
    expect(friend.told?.friend).toBe(friend)
    expect(early.size).toBe(1)
  })

  test('that wraps a bean too late is found, with the beans that hold the old object', async () => {
    const factory = new DefaultBeanFactory()
    factory.addBeanPostProcessor({
      postProcessAfterInitialization: (bean) => wrapped(bean as object),
    })
    factory.register(...circle)
    await expect(factory.getBeanAsync(Friend)).rejects.toMatchObject({
      code: 'raw-version',
      message: expect.stringContaining('told') as string,
    })
  })
})
