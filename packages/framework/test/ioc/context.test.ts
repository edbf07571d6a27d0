import { describe, expect, test } from 'vitest'
import {
  ApplicationContext,
  ApplicationEventPublisher,
  ApplicationListener,
  BeanFactoryPostProcessor,
  BeanPostProcessor,
  type BeanDefinition,
  beanMethod,
  component,
  type Configuration,
  constant,
  ContextClosedEvent,
  type ContextOptions,
  ContextRefreshedEvent,
  DefaultBeanFactory,
  Environment,
  existing,
  Lifecycle,
  MessageSource,
  onBean,
  onMissingBean,
  onProfile,
  onProperty,
  property,
  Token,
  WorkScope,
} from '../../src/ioc/index.ts'
import { coded } from '../coded.ts'

const NUMBER = new Token<number>('number')
const LOG = new Token<string[]>('log')

async function started(options: ContextOptions): Promise<ApplicationContext> {
  const context = new ApplicationContext(options)
  await context.refresh()
  return context
}

class Server {
  readonly #log: string[]
  readonly #name: string
  readonly phase: number
  constructor(log: readonly string[], name = 'server', phase = 0) {
    this.#log = log as string[]
    this.#name = name
    this.phase = phase
    this.#log.push(`${name} made`)
  }
  setApplicationContext(context: ApplicationContext): void {
    this.#log.push(`${this.#name} in ${context.constructor.name}`)
  }
  async start(): Promise<void> {
    await Promise.resolve()
    this.#log.push(`${this.#name} started`)
  }
  stop(): void {
    this.#log.push(`${this.#name} stopped`)
  }
  [Symbol.dispose](): void {
    this.#log.push(`${this.#name} destroyed`)
  }
}

const serverIn = (log: string[], name: string, phase: number) =>
  component(Server, [constant(log), constant(name), constant(phase)], {
    name,
    provides: [Lifecycle],
  })

describe('refresh', () => {
  test('gives a bean what it wants to be aware of, in the order of Spring', async () => {
    const aware = [
      'setBeanName',
      'setBeanFactory',
      'setEnvironment',
      'setApplicationEventPublisher',
      'setMessageSource',
      'setApplicationContext',
    ]
    const heard = new Map<string, unknown>()
    const methods = aware
      .toReversed()
      .map((name) => [name, (value: unknown) => void heard.set(name, value)] as const)
    const bean = beanMethod(new Token('curious'), [], () => Object.fromEntries(methods))
    const context = await started({ beans: [bean] })
    expect([...heard.keys()]).toEqual(aware)
    expect(heard.get('setBeanFactory')).toBeInstanceOf(DefaultBeanFactory)
    expect(heard.get('setEnvironment')).toBe(context.environment)
    expect(heard.get('setApplicationEventPublisher')).toBe(context)
    expect(heard.get('setMessageSource')).toBe(context.getBean(MessageSource))
    expect(heard.get('setApplicationContext')).toBe(context)
  })

  test('takes its steps in the order of Spring, and close goes back', async () => {
    const log: string[] = []
    class Changer {
      postProcessBeanFactory(): void {
        log.push('definitions')
      }
    }
    class Watcher {
      postProcessAfterInitialization(_: unknown, { name }: { readonly name: string }): void {
        if (name === 'server') log.push('server seen')
      }
    }
    class Hearer {
      readonly eventType = Object
      onApplicationEvent(event: object): void {
        log.push(event.constructor.name)
      }
    }
    const context = await started({
      beans: [
        serverIn(log, 'server', 0),
        component(Hearer, [], { provides: [ApplicationListener] }),
        component(Watcher, [], { provides: [BeanPostProcessor] }),
        component(Changer, [], { provides: [BeanFactoryPostProcessor] }),
      ],
      onRefresh: () => void log.push('onRefresh'),
    })
    await context.close()
    expect(log).toEqual([
      'definitions',
      'onRefresh',
      'server made',
      'server in ApplicationContext',
      'server seen',
      'server started',
      'ContextRefreshedEvent',
      'ContextClosedEvent',
      'server stopped',
      'server destroyed',
    ])
  })

  test('that fails ends everything that has begun, and throws the first error', async () => {
    const log: string[] = []
    const broken = {
      ...serverIn(log, 'broken', 2),
      create: () => ({ phase: 2, start: () => Promise.reject(new Error('no port')) }),
    }
    const context = new ApplicationContext({
      beans: [serverIn(log, 'late', 3), broken, serverIn(log, 'early', 1)],
    })
    await expect(context.refresh()).rejects.toThrow('no port')
    expect(log.slice(-4)).toEqual([
      'early started',
      'early stopped',
      'early destroyed',
      'late destroyed',
    ])
    expect(() => context.getBean(Server, 'early')).toThrow(coded('closed'))
  })

  test('can be ended from within, and starts nothing after that', async () => {
    const log: string[] = []
    const context = new ApplicationContext({
      beans: [serverIn(log, 'first', 1), serverIn(log, 'second', 2)],
    })
    context.addApplicationListener(ContextRefreshedEvent, () => context.close())
    await context.refresh()
    expect(log.slice(-4)).toEqual([
      'second stopped',
      'first stopped',
      'second destroyed',
      'first destroyed',
    ])
  })

  test('that is overtaken by close fails, stops what starts late, and starts nothing else', async () => {
    const log: string[] = []
    const late: Lifecycle = {
      phase: 1,
      start: () => context.close(),
      stop: () => void log.push('late stopped'),
    }
    const context = new ApplicationContext({
      beans: [existing(Lifecycle, late), serverIn(log, 'next', 2)],
    })
    await expect(context.refresh()).rejects.toThrow(coded('closed'))
    expect(log).toEqual([
      'next made',
      'next in ApplicationContext',
      'next destroyed',
      'late stopped',
    ])
  })

  test('is refused after close', async () => {
    const context = new ApplicationContext({})
    await context.close()
    await expect(context.refresh()).rejects.toThrow(coded('closed'))
  })

  test('a bean that closes its own container while it is made hears that this cannot end', async () => {
    const closing = beanMethod(NUMBER, [ApplicationContext], async (context) => {
      await Promise.resolve()
      await context.close()
      return 1
    })
    await expect(started({ beans: [closing] })).rejects.toMatchObject({
      cause: { code: 'in-creation' },
    })
  })
})

test('a post-processor of definitions may change them, and add others of its kind', async () => {
  const adding = existing(
    BeanFactoryPostProcessor,
    {
      postProcessBeanFactory: (factory) =>
        factory.register(
          existing(
            BeanFactoryPostProcessor,
            { postProcessBeanFactory: (again) => again.replace(existing(NUMBER, 2)) },
            { name: 'second' },
          ),
        ),
    },
    { name: 'first' },
  )
  await using context = await started({ beans: [existing(NUMBER, 1), adding] })
  expect(context.getBean(NUMBER)).toBe(2)
})

describe('events', () => {
  class Placed {
    readonly id: number
    constructor(id: number) {
      this.id = id
    }
  }
  class PlacedAbroad extends Placed {}

  test('reach the listeners of their class and of the classes above, in their order', async () => {
    await using parent = await started({})
    await using context = await started({ parent })
    const heard: string[] = []
    parent.addApplicationListener(Placed, ({ id }) => heard.push(`parent ${id}`))
    context.addApplicationListener(Placed, ({ id }) => heard.push(`last ${id}`), 2)
    context.addApplicationListener(PlacedAbroad, async ({ id }) => heard.push(`abroad ${id}`), 1)
    const stop = context.addApplicationListener(Placed, ({ id }) => heard.push(`first ${id}`))
    await context.publishEvent(new PlacedAbroad(1))
    stop()
    await context.publishEvent(new Placed(2))
    expect(heard).toEqual(['first 1', 'abroad 1', 'last 1', 'parent 1', 'last 2', 'parent 2'])
  })

  test('that come before the listeners wait for them', async () => {
    const heard: unknown[] = []
    const context = new ApplicationContext({
      onRefresh: (early) => early.publishEvent(new Placed(1)),
    })
    context.addApplicationListener(Object, (event) => heard.push(event.constructor))
    await context.refresh()
    await context.close()
    expect(heard).toEqual([Placed, ContextRefreshedEvent, ContextClosedEvent])
  })
})

describe('configurations', () => {
  const numbers = async (options: ContextOptions): Promise<unknown> => {
    await using context = await started(options)
    return context.getBeanNamesForType(NUMBER)
  }
  const named = (name: string): readonly BeanDefinition[] => [existing(NUMBER, 0, { name })]

  test('are imported once, and before those that import them', async () => {
    const shared: Configuration = { beans: named('shared') }
    const imports = [{ imports: [shared], beans: named('left') }, { imports: [shared] }]
    expect(await numbers({ imports, beans: named('own') })).toEqual(['shared', 'left', 'own'])
  })

  test('count if their condition holds, which is asked after all beans without one are known', async () => {
    const imports: readonly Configuration[] = [
      { condition: onMissingBean(NUMBER), beans: named('fallback') },
      { condition: onMissingBean(NUMBER), beans: named('second fallback') },
      { condition: onProfile('test'), beans: named('test') },
      { condition: onProperty('feature.on'), imports: [{ beans: named('feature') }] },
      { condition: onProperty('feature.on', 'very'), beans: named('very') },
      { condition: onBean('feature'), beans: named('with feature') },
    ]
    expect(await numbers({ imports })).toEqual(['fallback'])
    expect(await numbers({ imports, beans: named('own') })).toEqual(['own'])
    expect(await numbers({ imports, profiles: ['test'] })).toEqual(['fallback', 'test'])
    const properties = [{ feature: { on: true } }]
    expect(await numbers({ imports, properties, beans: named('own') })).toEqual([
      'own',
      'feature',
      'with feature',
    ])
  })
})

test('a property comes from the first source that has it, and can be read by a bean', async () => {
  const properties = [{ 'server.port': '80' }, { server: { port: 81, host: 'here' } }]
  await using parent = await started({ properties, profiles: ['live'] })
  const port = beanMethod(NUMBER, [property('server.port', Number)], (value) => value)
  const other = beanMethod(NUMBER, [property('other', Number, 5)], (value) => value, {
    name: 'other',
  })
  await using context = await started({ parent, beans: [port, other] })
  expect([context.getBean(NUMBER, 'number'), context.getBean(NUMBER, 'other')]).toEqual([80, 5])
  const environment = context.getBean(Environment)
  expect(environment.getProperty('server.host')).toBe('here')
  expect(environment.getProperty('server.constructor')).toBeUndefined()
  expect([environment.hasProfile('live'), environment.hasProfile('test')]).toEqual([true, false])
  const asked = (name: string) =>
    started({ parent, beans: [beanMethod(NUMBER, [property(name, Number)], (value) => value)] })
  await expect(asked('missing')).rejects.toThrow(
    coded('no-such-property', { path: ['number', 'missing'] }),
  )
  await expect(asked('server.host')).rejects.toThrow(coded('invalid-property'))
})

test('a text is found in the nearest language, and its values are filled in', async () => {
  const messages = {
    default: { hello: 'hello #{name}', bye: 'bye' },
    zh: { hello: '你好 #{name}' },
  }
  await using parent = await started({ messages })
  await using context = await started({ parent, messages: { 'zh-TW': { bye: '再見' } } })
  const say = (code: string, locale: string): string =>
    context.getMessage(code, locale, { name: 'Ada' })
  expect([
    say('hello', 'zh-TW'),
    say('hello', 'de'),
    say('bye', 'zh-TW'),
    say('bye', 'zh'),
  ]).toEqual(['你好 Ada', 'hello Ada', '再見', 'bye'])
  expect(() => say('toString', 'de')).toThrow(coded('no-such-message'))
})

test('a context sees the beans above it, and has its own scopes', async () => {
  await using parent = await started({ beans: [existing(LOG, [])] })
  const requests = new WorkScope()
  const server = component(Server, [LOG], { scope: 'request' })
  await using context = await started({ parent, scopes: { request: requests }, beans: [server] })
  await requests.run(() => context.getBeanAsync(Server))
  expect(context.getBean(LOG)).toEqual([
    'server made',
    'server in ApplicationContext',
    'server destroyed',
  ])
})

test('the texts and the publisher of a context are beans', async () => {
  await using context = new ApplicationContext({ messages: { default: { hello: 'hi' } } })
  await context.refresh()
  expect(context.getBean(MessageSource).getMessage('hello', 'en')).toBe('hi')
  expect(context.getBean(ApplicationEventPublisher)).toBe(context)
})

test('each of 500 conditional beans is indexed once, and found in its order', async () => {
  let looks = 0
  class Feature {
    name = -1
  }
  const imports = Array.from({ length: 500 }, (_, i): Configuration => {
    class Own extends Feature {
      override name = i
    }
    const definition = component(Own, [], { name: `feature${i}`, order: -i })
    const counted = new Proxy(definition, {
      get: (target, field) => (field === 'isCandidate' && looks++, Reflect.get(target, field)),
    })
    return {
      condition: (known) => onMissingBean(Own)(known) && (i === 0 || onBean(Feature)(known)),
      beans: [counted],
    }
  })
  await using context = new ApplicationContext({ imports })
  await context.refresh()
  expect(context.getBeanNamesForType(Feature).slice(0, 2)).toEqual(['feature499', 'feature498'])
  expect(looks).toBeLessThan(5 * 500)
})
