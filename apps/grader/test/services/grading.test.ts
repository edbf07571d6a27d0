import { expect, test } from 'vitest'
import { challengeOf, graded, gradedIn } from '../graded.ts'

test('a protocol that never comes to rest is ended', async () => {
  const { result, note } = await graded(
    'at-most-once',
    "export function node(self) { self.on('Increment', () => {}); self.on('Hi', () => self.send('n1', 'Hi')); self.send('n1', 'Hi') }",
  )
  expect([result, note?.fact.say]).toEqual(['no-progress', 'restless'])
})

test('variables of the module do not outlive a crash, and others are noticed', async () => {
  const { solution } = challengeOf('unique-ids')
  const counting = (place: string) =>
    `let own = 0\nexport const node = (self) => self.on('Next', () => ${place}++ % 1e5)`
  expect((await graded('unique-ids', counting('own'), 0)).result).toBe('unsafe')
  const shared = await graded(
    'unique-ids',
    `globalThis.counted ??= 0\n${counting('globalThis.counted')}`,
    0,
  )
  Reflect.deleteProperty(globalThis, 'counted')
  expect(shared.note?.fact.say).toBe('not-deterministic')
  expect(
    (await graded('unique-ids', `console.log('up', { a: 1 })\n${solution}`, 0)).output,
  ).toContain('up { a: 1 }')
})

test('a failure that a seed finds is shrunk, and keeps its nodes', async () => {
  const code = challengeOf('causal-delivery').solution.replace(
    'if (delivered.includes(value)) return',
    '',
  )
  const { found, recording } = await gradedIn('causal-delivery', code, ({ seeded, seeds }) => ({
    trials: [],
    seeded,
    seeds,
  }))
  expect(recording?.steps).toBeLessThan((found?.steps ?? 0) / 2)
  expect(recording?.nodes).toHaveLength(3)
})

test('long loops, labels, generators and loops that wait are not endless', async () => {
  const loops = `async function* ticks() { while (true) yield await self.sleep(50) }
void (async () => { for await (const _ of ticks()); })()
outer: for (let i = 0; i < 10_000; i++) for (const _ of [1, 2]) continue outer
const state =`
  const code = challengeOf('at-most-once').solution.replace('const state =', loops)
  expect((await graded('at-most-once', code, 2)).result).toBe('passed')
})

test('the blank challenge runs its own checkers', async () => {
  const { starter } = challengeOf('blank')
  expect((await graded('blank', starter, 5)).result).toBe('passed')
  expect(await graded('blank', starter.replace('await self.sync()', ''))).toMatchObject({
    result: 'unsafe',
    verdict: { by: 'uniqueness' },
  })
})

test('promises that chain without an end are ended by their count', async () => {
  const code =
    'export function node(self) {\nconst again = () => void Promise.resolve().then(again).catch(Boolean)\nagain() }'
  expect((await graded('at-most-once', code)).note).toMatchObject({
    fact: { say: 'endless-calls' },
    line: 2,
  })
})
