import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { Actor } from '../../src/run/actor.ts'
import { ParallelPairs } from '../../src/run/parallel-pairs.ts'

const statement = (shape, kind, reads = [], writes = [], store = 'mysql') => ({
  shape,
  kind,
  reads,
  writes,
  store,
})
const insert = statement('insert orders', 'write', [], ['orders'])
const select = statement('select orders', 'read', ['orders'])
const update = statement('update orders', 'write', ['orders'], ['orders'])
const audit = statement('insert audit', 'write', [], ['audit'])
const commit = statement('COMMIT', 'commit')
const stepsOf = (statements, actor = 0) =>
  statements.map((one) => ({ type: 'statement', actor, statement: one }))
const anyRun = fc.array(fc.constantFrom(insert, select, update, audit, commit), { maxLength: 8 })

function actorAt(last, ...held) {
  const actor = new Actor('request', 0, {}, 'POST /order', { elapsed: () => 0 })
  actor.start()
  if (last !== undefined) actor.complete({ statement: last })
  for (const one of held) actor.add({ statement: one, state: 'held' })
  return actor
}

test('after a swap, the first of the two statements waits for the other', async () => {
  await fc.assert(
    fc.property(anyRun, (before) => {
      const runs = [
        stepsOf([...before, commit, select, update]),
        stepsOf([...before, select, commit]),
      ]
      const pairs = new ParallelPairs()
      expect([pairs.learn(...runs), pairs.learn(...runs.toReversed())]).toEqual([true, false])
      const last = before.at(-1)
      expect(pairs.missingOf(actorAt(last, commit))).toEqual([select.shape])
      expect(pairs.missingOf(actorAt(last, select))).toEqual([commit.shape])
      expect(pairs.missingOf(actorAt(last, select, commit))).toEqual([])
      expect(pairs.missingOf(actorAt(last, update))).toEqual([])
      expect(pairs.missingOf(actorAt(last === audit ? insert : audit, commit))).toEqual([])
    }),
  )
})

test('a statement that one run lacks, as after a hit in a cache, is no swap', async () => {
  await fc.assert(
    fc.property(anyRun, fc.nat(8), (statements, at) => {
      const runs = [stepsOf(statements), stepsOf(statements.toSpliced(at, 1))]
      expect(new ParallelPairs().learn(...runs)).toBe(false)
      expect(new ParallelPairs().learn(...runs.toReversed())).toBe(false)
    }),
  )
})

test.each([
  ['a write and a read of its table', true, update, select],
  ['two reads', false, select, statement('count orders', 'read', ['orders'])],
  ['writes of two tables', false, insert, audit],
  [
    'a commit and a command of Redis',
    false,
    commit,
    statement('GET a', 'read', ['a'], [], 'redis'),
  ],
  [
    'two messages',
    false,
    statement('publish a', 'write', [], [], 'rabbitmq'),
    statement('publish b', 'write', [], [], 'rabbitmq'),
  ],
])('%s are a pair: %s', (_, isPair, a, b) => {
  expect(new ParallelPairs().learn(stepsOf([a, b]), stepsOf([b, a]))).toBe(isPair)
})

test('the statements of two actors are no pair', () => {
  const steps = [...stepsOf([commit], 0), ...stepsOf([select], 1)]
  expect(new ParallelPairs().learn(steps, steps.toReversed())).toBe(false)
})
