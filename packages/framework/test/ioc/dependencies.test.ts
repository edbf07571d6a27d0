import { expect, test } from 'vitest'
import {
  all,
  type BeanDefinition,
  BeanError,
  type BeanProvider,
  beanMethod,
  component,
  constant,
  DefaultBeanFactory,
  existing,
  expression,
  factoryBean,
  lazy,
  named,
  optional,
  provider,
  Token,
} from '../../src/ioc/index.ts'
import { coded } from '../coded.ts'

interface Store {
  readonly place: string
}
const STORE = new Token<Store>('Store')
const PORT = new Token<number>('port')

class Disk implements Store {
  readonly place: string = 'disk'
}
class Tape extends Disk {
  override readonly place = 'tape'
}
class Books {
  readonly store: Store
  readonly port: number
  constructor(store: Store, port: number) {
    this.store = store
    this.port = port
  }
  total(): number {
    return this.port + 1
  }
}

const factoryOf = (...definitions: readonly BeanDefinition[]): DefaultBeanFactory => {
  const factory = new DefaultBeanFactory()
  factory.register(...definitions)
  return factory
}

const errorOf = (work: () => unknown): BeanError => {
  try {
    work()
  } catch (error) {
    if (error instanceof BeanError) return error
  }
  return expect.fail('a BeanError must be thrown')
}

test('a constructor gets its dependencies by their types', () => {
  const factory = factoryOf(
    component(Books, [STORE, PORT]),
    component(Disk, [], { provides: [STORE] }),
    existing(PORT, 80),
  )
  expect(factory.getBean(Books)).toEqual({ store: new Disk(), port: 80 })
  expect(factory.getBean('books')).toBe(factory.getBean(Books))
  expect(factory.getBean(STORE)).toBe(factory.getBean(Disk))
})

test('the compiler refuses dependencies that do not fit', () => {
  // @ts-expect-error: Books needs a store and a number.
  component(Books)
  // @ts-expect-error: the order is wrong.
  component(Books, [PORT, STORE])
  // @ts-expect-error: a disk has no method of this name.
  component(Disk, [], { initMethod: 'open' })
  // @ts-expect-error: a disk is not a number.
  component(Disk, [], { provides: [PORT] })
  // @ts-expect-error: a text is not a number.
  expect(existing(PORT, '80').name).toBe('port')
})

test('a field and a setter are filled after the constructor', () => {
  class Shelf {
    disk?: Disk
    #store: Store | undefined
    set store(store: Store) {
      this.#store = store
    }
    places(): readonly unknown[] {
      return [this.disk?.place, this.#store?.place]
    }
  }
  const properties = { disk: Disk, store: named(STORE, 'tape') }
  const factory = factoryOf(
    component(Shelf, [], { properties }),
    component(Disk, [], { primary: true }),
    component(Tape, [], { provides: [STORE] }),
  )
  expect(factory.getBean(Shelf).places()).toEqual(['disk', 'tape'])
})

test('a bean is found by the class above it, but not by the class below', () => {
  const factory = factoryOf(component(Tape))
  expect(factory.getBean(Disk).place).toBe('tape')
  expect(errorOf(() => factoryOf(component(Disk)).getBean(Tape)).code).toBe('no-such-bean')
})

test('several beans that fit are listed, unless there is a reason to choose one', () => {
  const disk = component(Disk)
  const tape = component(Tape)
  const asked = component(Books, [Disk, constant(1)])
  const error = errorOf(() => factoryOf(disk, tape, asked).getBean(Books))
  expect(error).toMatchObject({ code: 'no-unique-bean', path: ['books', 'Disk'] })
  expect(error.candidates).toEqual(['disk', 'tape'])
  const chosen = (...definitions: readonly BeanDefinition[]): string =>
    factoryOf(...definitions).getBean(Disk).place
  expect(chosen(disk, { ...tape, isPrimary: true })).toBe('tape')
  expect(chosen({ ...disk, isCandidate: false }, tape)).toBe('tape')
  const two = errorOf(() => chosen({ ...disk, isPrimary: true }, { ...tape, isPrimary: true }))
  expect(two).toMatchObject({ code: 'no-unique-bean', candidates: ['disk', 'tape'] })
})

test('a property takes the bean that has its name, if several fit', () => {
  class Shelf {
    tape?: Disk
  }
  const factory = factoryOf(
    component(Disk),
    component(Tape),
    component(Shelf, [], { properties: { tape: Disk } }),
  )
  expect(factory.getBean(Shelf).tape?.place).toBe('tape')
})

test('the error of a missing bean names the way to it', () => {
  const factory = factoryOf(component(Books, [STORE, PORT]), existing(PORT, 1))
  const error = errorOf(() => factory.getBean(Books))
  expect(error).toMatchObject({ code: 'no-such-bean', path: ['books', 'Store'] })
  expect(error.message).toContain('books → Store')
  expect(errorOf(() => factory.getBean('book')).path).toEqual(['book'])
  expect(errorOf(() => factory.getBean(STORE, 'port')).code).toBe('wrong-type')
})

test('two beans cannot have the same name or alias, and a definition can be replaced', () => {
  const factory = factoryOf(component(Disk, [], { aliases: ['main'] }))
  expect(errorOf(() => factory.register(component(Disk))).code).toBe('taken-name')
  const alias = errorOf(() => factory.register(component(Tape, [], { aliases: ['main'] })))
  expect(alias.code).toBe('taken-name')
  factory.replace(component(Tape, [], { name: 'disk', aliases: ['other'] }))
  expect([factory.getBean(Disk).place, factory.containsBean('main')]).toEqual(['tape', false])
  expect(factory.getBean('other')).toBe(factory.getBean('disk'))
})

test('a bean that may be missing, all beans of a type in their order, and a value', () => {
  class Report {
    readonly values: readonly unknown[]
    constructor(store: Store | undefined, disks: readonly Disk[], title: string) {
      this.values = [store, disks.map(({ place }) => place), title]
    }
  }
  const report = component(Report, [optional(STORE), all(Disk), constant('all')])
  expect(factoryOf(report).getBean(Report).values).toEqual([undefined, [], 'all'])
  const disks = [component(Disk, [], { order: 2, provides: [STORE] }), component(Tape)]
  expect(factoryOf(report, ...disks).getBean(Report).values).toEqual([
    new Disk(),
    ['tape', 'disk'],
    'all',
  ])
})

test('an expression reads beans by their names, and waits for those that are not ready', async () => {
  const factory = factoryOf(
    beanMethod(PORT, [], async () => 80),
    component(Books, [constant({ place: 'here' }), expression<number>('#{port + 1}')]),
    beanMethod(
      new Token<string>('line'),
      [expression<string>('#{books.total()} at #{port}')],
      (text) => text,
    ),
  )
  expect(await factory.getBeanAsync('line')).toBe('82 at 80')
  expect(() => expression('#{port +}')).toThrow(coded('syntax'))
})

test('a lazy dependency breaks a circle of constructors', () => {
  class Left {
    readonly right: Right
    constructor(right: Right) {
      this.right = right
    }
  }
  class Right {
    readonly left: Left
    constructor(left: Left) {
      this.left = left
    }
  }
  const left = component(Left, [Right])
  const error = errorOf(() => factoryOf(left, component(Right, [Left])).getBean(Left))
  expect(error.cycle).toEqual(['left', 'right', 'left'])
  const { right } = factoryOf(left, component(Right, [lazy(Left)])).getBean(Left)
  expect(right.left.right).toBe(right)
})

test('a provider gives a new prototype at each call', async () => {
  class Desk {
    readonly disks: BeanProvider<Disk>
    constructor(disks: BeanProvider<Disk>) {
      this.disks = disks
    }
  }
  const disk = component(Disk, [], { scope: 'prototype' })
  const { disks } = factoryOf(disk, component(Desk, [provider(Disk)])).getBean(Desk)
  expect(disks.getBean()).not.toBe(disks.getBean())
  expect(await disks.getBeanAsync()).toEqual(new Disk())
})

test('a factory bean is found as &name, and its product as name', async () => {
  class DiskFactory {
    made = 0
    async getObject(): Promise<Disk> {
      this.made += 1
      return new Disk()
    }
  }
  const factory = factoryOf(...factoryBean(STORE, DiskFactory))
  const [store, again] = await Promise.all([
    factory.getBeanAsync(STORE),
    factory.getBeanAsync('store'),
  ])
  expect(store).toBe(again)
  expect(factory.getBean(DiskFactory)).toBe(factory.getBean('&store'))
  expect(factory.getBean(DiskFactory).made).toBe(1)
})

test('a factory above answers for what is missing, and the nearer one wins', () => {
  const above = factoryOf(component(Disk), existing(PORT, 80))
  const below = new DefaultBeanFactory(above)
  below.register(component(Tape, [], { name: 'disk' }), component(Books, [Disk, PORT]))
  expect(below.getBean(Books)).toEqual({ store: new Tape(), port: 80 })
  expect(below.getBeanNamesForType(Disk)).toEqual(['disk'])
  expect([above.getBean(Disk).place, above.containsBean(Books)]).toEqual(['disk', false])
})

test('a caller who cannot wait hears so, and the bean is made all the same', async () => {
  let made = 0
  const factory = factoryOf(beanMethod(PORT, [], async () => ++made))
  expect(errorOf(() => factory.getBean(PORT))).toMatchObject({ code: 'asynchronous' })
  expect(await factory.getBeanAsync(PORT)).toBe(1)
  expect(factory.getBean(PORT)).toBe(1)
})

test('a factory that failed is asked again, and its error is the cause', async () => {
  let tries = 0
  const failure = new RangeError('no disk')
  const factory = factoryOf(
    beanMethod(STORE, [], () => {
      tries += 1
      if (tries === 1) throw failure
      return new Disk()
    }),
    component(Books, [STORE, constant(1)]),
  )
  const error = errorOf(() => factory.getBean(Books))
  expect(error).toMatchObject({ code: 'creation-failed', path: ['books', 'store'], cause: failure })
  expect(factory.getBean(Books).store.place).toBe('disk')
  const nothing = beanMethod(STORE, [], () => undefined as unknown as Store)
  expect(errorOf(() => factoryOf(nothing).getBean(STORE)).code).toBe('creation-failed')
})
