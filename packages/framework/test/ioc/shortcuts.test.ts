import fc from 'fast-check'
import { expect, onTestFinished, test, vi } from 'vitest'
import { type BeanDefinition, component, DefaultBeanFactory, Token } from '../../src/ioc/index.ts'
import { Shortcuts } from '../../src/ioc/shortcuts.ts'

const types = [0, 1, 2, 3].map((id) => new Token<object>(`n${id}`))
const typeOf = (id: number) => types[id] as Token<object>

const shapes = fc.record({
  scope: fc.constantFrom('prototype', 'prototype', 'singleton'),
  needs: fc.array(fc.nat(3), { maxLength: 4 }),
  extra: fc.constantFrom(
    '',
    '',
    '',
    '',
    'setBeanName',
    'setClock',
    'afterPropertiesSet',
    'property',
    'dependsOn',
    'failure',
  ),
})
type Shape = typeof shapes extends fc.Arbitrary<infer S> ? S : never

const changes = ['replace', 'primary', 'processor', 'aware', 'close'] as const
const actions = fc.oneof({ arbitrary: fc.constant('get'), weight: 10 }, fc.constantFrom(...changes))
type Step = readonly [action: 'get' | (typeof changes)[number], id: number, shape: Shape]

/** A bean that needs beans with smaller numbers, and writes its life into the journal. */
function definitionOf(
  id: number,
  { scope, needs, extra }: Shape,
  journal: string[],
): BeanDefinition {
  class Bean {
    readonly serial: number
    other?: object
    constructor(...parts: object[]) {
      this.serial = journal.push(`n${id} of ${JSON.stringify(parts)}`)
      if (extra === 'failure' && this.serial % 2 === 0) throw new Error('broken')
    }
  }
  Reflect.set(Bean.prototype, extra, () => journal.push(extra))
  return component(Bean, needs.filter((other) => other < id).map(typeOf), {
    name: `n${id}`,
    scope,
    provides: [typeOf(id)],
    ...(extra === 'property' && { properties: { other: typeOf(0) } }),
    ...(extra === 'dependsOn' && { dependsOn: ['n0'] }),
  })
}

async function journalOf(
  beans: readonly Shape[],
  steps: readonly Step[],
  get: 'getBean' | 'getBeanAsync',
): Promise<readonly string[]> {
  const journal: string[] = []
  const factory = new DefaultBeanFactory()
  factory.register(...beans.map((shape, id) => definitionOf(id, shape, journal)))
  for (const [at, [action, id, shape]] of steps.entries()) {
    const definition = definitionOf(id, shape, journal)
    if (action === 'replace') factory.replace(definition)
    if (action === 'primary') factory.register({ ...definition, name: `p${at}`, isPrimary: true })
    if (action === 'processor')
      factory.addBeanPostProcessor({
        postProcessAfterInitialization: () => void journal.push('seen'),
      })
    if (action === 'aware') factory.addAwareMethod('setClock', 7)
    if (action === 'close') await factory.close()
    const ask = async (): Promise<object> =>
      get === 'getBean' ? factory.getBean(typeOf(id)) : factory.getBeanAsync(typeOf(id))
    journal.push(await ask().then(JSON.stringify).catch(String))
  }
  return journal
}

/** `getBeanAsync` always takes the long way. */
const changesNothing = fc.asyncProperty(
  fc.array(shapes, { minLength: 4, maxLength: 4 }),
  fc.array(fc.tuple(actions, fc.nat(3), shapes), { maxLength: 25, size: 'max' }),
  async (beans, steps) => {
    expect(await journalOf(beans, steps, 'getBean')).toEqual(
      await journalOf(beans, steps, 'getBeanAsync'),
    )
  },
)

test('shortcuts give the same beans, callbacks and errors as the long way', async () => {
  await fc.assert(changesNothing, { numRuns: 200 })
})

test('shortcuts that outlive a change of the factory are found', async () => {
  const planted = vi.spyOn(Shortcuts.prototype, 'forget').mockReturnValue()
  onTestFinished(() => planted.mockRestore())
  expect((await fc.check(changesNothing, { seed: 1, endOnFailure: true })).failed).toBe(true)
})
