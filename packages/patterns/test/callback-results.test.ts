import { expect, test } from 'vitest'
import { Chart } from '../src/behavioral/nested-state.ts'
import { EventBus } from '../src/behavioral/observer.ts'
import { Machine } from '../src/behavioral/state.ts'
import { StrategySelector } from '../src/behavioral/strategy.ts'
import { breachOf } from '../src/principles/liskov-substitution.ts'
import { strangersIn } from '../src/principles/law-of-demeter.ts'
import { extensionReport, editedFiles } from '../src/principles/open-closed.ts'
import { retrying } from '../src/structural/decorator.ts'
import { Dispatcher } from '../src/structural/dispatch.ts'
import { guarded } from '../src/structural/proxy.ts'

type Guard = () => boolean

/** Each says whether its guard allows something. */
const users: Record<string, (guard: Guard) => boolean> = {
  machine: (pay) =>
    new Machine('open', { open: { pay: 'paid' }, paid: {} })
      .start({}, { guard: { open: { pay } } })
      .can('pay'),
  chart: (pay) =>
    new Chart({ initial: 'open', states: { open: { on: { pay: 'paid' } }, paid: {} } })
      .start({}, { guard: { open: { pay } } })
      .can('pay'),
  proxy: (allows) => {
    try {
      return guarded({ call: () => true }, allows).call()
    } catch (error) {
      if (error instanceof TypeError) throw error
      return false
    }
  },
  contract: (invariant) => breachOf({ start: 0, invariant, operations: [] }, {}, []) === undefined,
}

test.for(Object.entries(users))('only a truthy answer allows in a %s', ([, isAllowed]) => {
  const answers = [true, 1, 'yes', {}, false, undefined, null, 0, '']
  expect(answers.map((answer) => isAllowed(() => answer as boolean))).toEqual(answers.map(Boolean))
  for (const guard of [
    async () => true,
    async () => false,
    () => Promise.reject(new Error('late')),
  ])
    expect(() => isAllowed(guard as unknown as Guard)).toThrow(TypeError)
})

test('the rejection of a listener reaches its onError', async () => {
  const bus = new EventBus<{ paid: number }>()
  const error = new Error('no mail')
  const heard = new Promise((onError) => bus.on('paid', () => Promise.reject(error), { onError }))
  bus.emit('paid', 1)
  expect(await heard).toBe(error)
})

test.for(['machine', 'chart', 'contract'])('null is no guard in a %s', (name) => {
  expect(users[name]?.(null as never)).toBe(true)
})

test('a precondition without a return skips no call', () => {
  const breach = (requires: unknown) =>
    breachOf({ start: 0 }, {}, [
      { name: 'x', requires: requires as Guard, call() {}, ensures: () => false },
    ])?.kind
  expect([() => undefined, null, () => false].map(breach)).toEqual([
    'weaker-postcondition',
    'weaker-postcondition',
    undefined,
  ])
})

test('a predicate that returns a promise does not count as true', async () => {
  const no = (async () => false) as never
  const trial = { build: () => () => 1, present: [], added: 0, inputs: [0], isSame: no }
  expect(() => extensionReport(trial)).toThrow(TypeError)
  expect(() => editedFiles(new Map([['a', '1']]), new Map(), no)).toThrow(TypeError)
  expect(() => strangersIn([{ root: 'a', links: [] }], { owns: no })).toThrow(TypeError)
  const selector = new StrategySelector([{ name: 'a', supports: no, way: 1 }])
  expect(() => selector.select(0)).toThrow(TypeError)
  const office = new Dispatcher([{ name: 'a', can: no, work: () => 1 }])
  await expect(async () => office.dispatch(0)).rejects.toThrow(TypeError)
  let calls = 0
  const failing = retrying({ attemptsMax: 3, worthwhile: no })(() => Promise.reject(++calls))
  await expect(failing()).rejects.toBe(1)
})
