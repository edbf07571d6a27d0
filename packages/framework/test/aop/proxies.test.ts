import { describe, expect, test } from 'vitest'
import {
  annotated,
  Annotation,
  Aspect,
  autoProxyCreator,
  both,
  either,
  execution,
  final,
  matching,
  not,
  type Pointcut,
  within,
} from '../../src/aop/index.ts'
import { ApplicationContext, component, Token } from '../../src/ioc/index.ts'
import { contextWith } from './context-with.ts'
import { coded } from '../coded.ts'

interface Greeting {
  greet(name: string): string
}
const GREETING = new Token<Greeting>('Greeting')

class Base {
  inherited(): string {
    return 'inherited'
  }
}
class Greeter extends Base implements Greeting {
  #count = 0
  title = 'Ms'
  readonly kept = (): string => 'kept'
  get count(): number {
    return this.#count
  }
  greet(name: string): string {
    this.#count += 1
    return `hello ${this.title} ${name}`
  }
  greetTwice(name: string): string {
    return `${this.greet(name)}, ${this.greet(name)}`
  }
}

const kinds = ['interface', 'subclass'] as const

describe.each(kinds)('a proxy of the kind %s', (kind) => {
  test('looks like the bean, and keeps private fields and properties', async () => {
    const loud: Aspect = {
      pointcut: execution('greet'),
      around: (_, proceed) => String(proceed()).toUpperCase(),
    }
    await using context = await contextWith(new Greeter(), [loud], { kind })
    const greeter = context.getBean(Greeter)
    expect(greeter.greet('Ada')).toBe('HELLO MS ADA')
    greeter.title = 'Dr'
    expect([greeter.count, greeter.title, greeter.kept(), greeter.inherited()]).toEqual([
      1,
      'Dr',
      'kept',
      'inherited',
    ])
    expect(greeter).toBeInstanceOf(Greeter)
  })

  test('does not see the calls of a bean on itself', async () => {
    const seen: string[] = []
    const watching: Aspect = {
      pointcut: execution('greet*'),
      before: ({ method }) => seen.push(method),
    }
    await using context = await contextWith(new Greeter(), [watching], { kind })
    expect(context.getBean(Greeter).greetTwice('Ada')).toBe('hello Ms Ada, hello Ms Ada')
    expect(seen).toEqual(['greetTwice'])
  })

  test('may get other parameters and another result from advice', async () => {
    const changing: Aspect = {
      pointcut: execution('greet'),
      around: ({ parameters }, proceed) => `${String(proceed(`${String(parameters[0])} L.`))}!`,
    }
    await using context = await contextWith(new Greeter(), [changing], { kind })
    expect(context.getBean(Greeter).greet('Ada')).toBe('hello Ms Ada L.!')
  })

  test('may have methods that an aspect introduces', async () => {
    class Lock {
      #isLocked = false
      lock(): void {
        this.#isLocked = true
      }
      isLocked(): boolean {
        return this.#isLocked
      }
    }
    const locking: Aspect = {
      introduce: (target) => (target instanceof Greeter ? new Lock() : undefined),
    }
    await using context = await contextWith(new Greeter(), [locking], { kind })
    const greeter = context.getBean(Greeter) as Greeter & Lock
    greeter.lock()
    expect([greeter.isLocked(), greeter.greet('Ada'), 'lock' in greeter]).toEqual([
      true,
      'hello Ms Ada',
      true,
    ])
  })
})

test('a bean without advice has no proxy', async () => {
  const greeter = new Greeter()
  await using context = await contextWith(greeter, [
    { pointcut: execution('other'), before: () => 1 },
  ])
  expect(context.getBean(Greeter)).toBe(greeter)
})

test('beans in a circle hold each other with their advice', async () => {
  class Left {
    right?: Right
    call(): string {
      return 'left'
    }
  }
  class Right {
    left?: Left
    call(): string {
      return 'right'
    }
  }
  class Marking implements Aspect {
    readonly pointcut = execution('call')
    around(_: unknown, proceed: () => unknown): unknown {
      return `<${String(proceed())}>`
    }
  }
  await using context = new ApplicationContext({
    beans: [
      component(Left, [], { properties: { right: Right } }),
      component(Right, [], { properties: { left: Left } }),
      component(Marking, [], { provides: [Aspect] }),
      autoProxyCreator(),
    ],
  })
  await context.refresh()
  const left = context.getBean(Left)
  expect([left.call(), left.right?.call(), left.right?.left?.call()]).toEqual([
    '<left>',
    '<right>',
    '<left>',
  ])
  expect(left.right?.left).toBe(left)
})

test('what JavaScript does not allow is refused', async () => {
  const all: Aspect = { pointcut: execution('kept'), before: () => 1 }
  const refused = (bean: object, kind: (typeof kinds)[number]): Promise<void> =>
    expect(contextWith(bean, [all], { kind })).rejects.toThrow(coded('not-proxyable'))
  await refused(new Greeter(), 'subclass')
  await refused(Object.freeze(new Greeter()), 'interface')
  await refused({ kept: () => 1 }, 'subclass')
  class Final {
    kept(): void {}
  }
  Object.freeze(Final.prototype)
  await refused(new Final(), 'subclass')
  class Marked {
    kept(): void {}
  }
  final.on(Marked, 'kept', true)
  await refused(new Marked(), 'subclass')
  expect(() => execution('Greeter.#count')).toThrow(coded('not-proxyable'))
})

test('a pointcut chooses methods by type, name, mark or condition', async () => {
  const cached = new Annotation<number>('cached')
  cached.on(Base, 'inherited', 5)
  const chosen = async (pointcut: Pointcut): Promise<readonly string[]> => {
    const seen = new Set<string>()
    const all: Pointcut = (point) => {
      if (pointcut(point)) seen.add(point.method)
      return false
    }
    await using context = new ApplicationContext({
      beans: [
        autoProxyCreator(),
        component(Greeter, [], { provides: [GREETING] }),
        component(
          class Choosing implements Aspect {
            readonly pointcut = all
          },
          [],
          { provides: [Aspect] },
        ),
      ],
    })
    await context.refresh()
    return [...seen]
  }
  const every = ['kept', 'greet', 'greetTwice', 'inherited']
  expect(await chosen(within(GREETING))).toEqual(every)
  expect(await chosen(within(Base))).toEqual(every)
  expect(await chosen(within(Map))).toEqual([])
  expect(await chosen(execution('greet*'))).toEqual(['greet', 'greetTwice'])
  expect(await chosen(execution('Gr*er.greet'))).toEqual(['greet'])
  expect(await chosen(execution('Base.*'))).toEqual(every)
  expect(await chosen(execution('Greet.greet'))).toEqual([])
  expect(await chosen(annotated(cached))).toEqual(['inherited'])
  expect(cached.of(new Greeter(), 'inherited')).toBe(5)
  expect(await chosen(matching("type == 'Greeter' && method.endsWith('Twice')"))).toEqual([
    'greetTwice',
  ])
  expect(await chosen(matching("bean != 'greeter'"))).toEqual([])
  expect(await chosen(both(execution('greet*'), not(execution('*Twice'))))).toEqual(['greet'])
  expect(await chosen(either(execution('kept'), execution('greet')))).toEqual(['kept', 'greet'])
})
