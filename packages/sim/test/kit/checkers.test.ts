import type { History } from '@lockstep/process'
import { expect, test } from 'vitest'
import {
  agreement,
  causalOrder,
  countedOnce,
  counterBounds,
  counterConvergence,
  deliveryIntegrity,
  eventualDelivery,
  type Judge,
  uniqueAnswers,
} from '../../src/index.ts'

const unknown = Symbol('unknown outcome')
type Step = readonly [op: object, value: unknown, client?: string]

/** One operation after the other. */
const historyOf = (steps: readonly Step[]): History =>
  steps.flatMap(([op, value, client = 'c1'], id) => [
    { type: 'invoke', at: 2 * id, client, id, op },
    value === unknown
      ? { type: 'info', at: 2 * id + 1, client, id, why: '' }
      : { type: 'ok', at: 2 * id + 1, client, id, value },
  ])

const read = (node: string, value: unknown): Step => [{ node }, value]
const last = (node: string, value: unknown): Step => [{ node }, value, 'final']
const add = (node: string, amount: number, value: unknown = null): Step => [{ node, amount }, value]
const post = (node: string, value: string, answer: unknown = null): Step => [
  { node, value },
  answer,
]

test.for<readonly [judge: Judge<never, never>, say: string, steps: readonly Step[]]>([
  [uniqueAnswers, 'answers-unique', [read('n1', 1), read('n1', '1'), read('n1', unknown)]],
  [uniqueAnswers, 'answered-twice', [read('n1', 1), read('n2', 2), read('n2', 1)]],
  [uniqueAnswers, 'answered-twice', [read('n1', { a: 1, b: [2] }), read('n2', { b: [2], a: 1 })]],
  [uniqueAnswers, 'answers-unique', [read('n1', { a: 1 }), read('n2', { a: '1' })]],
  [counterBounds, 'count-impossible', [add('n1', 2), add('n2', 5), read('n1', 4)]],
  [counterConvergence, 'count-impossible', [add('n1', 5, unknown), add('n1', 3), last('n1', 5)]],
  [deliveryIntegrity, 'deliveries-true', [post('n1', 'a'), read('n1', ['a']), post('n1', 'a')]],
  [agreement, 'agreed', [post('n1', 'A', unknown), post('n2', 'B', 'A'), post('n2', 'C', 'A')]],
  [agreement, 'disagreed', [post('n1', 'A', 'A'), post('n2', 'B', 'B')]],
  [agreement, 'never-proposed', [post('n1', 'A', 'B'), post('n2', 'B', 'B')]],
  [countedOnce, 'within-bounds', [read('n1', unknown), read('n1', 1), read('n1', 3)]],
  [countedOnce, 'out-of-bounds', [read('n1', 1), read('n1', 3)]],
  [countedOnce, 'out-of-bounds', [read('n1', unknown), read('n1', 2), read('n1', 1)]],
  [
    counterBounds,
    'within-bounds',
    [add('n1', 2), add('n2', 3, unknown), read('n2', 0), read('n1', 5)],
  ],
  [counterBounds, 'out-of-bounds', [add('n1', 2), read('n1', 1)]],
  [counterBounds, 'out-of-bounds', [read('n1', 2), add('n1', 2)]],
  [
    counterConvergence,
    'converged',
    [add('n1', 2), add('n1', 1, unknown), last('n1', 2), last('n2', 2)],
  ],
  [counterConvergence, 'count-short', [add('n1', 2), last('n1', 1), last('n2', 1)]],
  [
    counterConvergence,
    'diverged',
    [add('n1', 2), add('n1', 1, unknown), last('n1', 2), last('n2', 3)],
  ],
  [deliveryIntegrity, 'deliveries-true', [post('n1', 'a', unknown), read('n2', ['a'])]],
  [deliveryIntegrity, 'delivered-twice', [post('n1', 'a'), read('n2', ['a', 'a'])]],
  [deliveryIntegrity, 'never-broadcast', [read('n2', ['a']), post('n1', 'a')]],
  [eventualDelivery, 'all-delivered', [post('n1', 'a', unknown), last('n1', []), last('n2', [])]],
  [eventualDelivery, 'never-delivered', [post('n1', 'a'), last('n1', []), last('n2', [])]],
  [
    eventualDelivery,
    'never-delivered',
    [post('n1', 'a', unknown), last('n1', []), last('n2', ['a'])],
  ],
  [causalOrder, 'causally-ordered', [post('n1', 'a'), post('n2', 'b'), read('n3', ['b', 'a'])]],
  [causalOrder, 'before-its-cause', [post('n1', 'a'), post('n1', 'b'), read('n3', ['b'])]],
  [
    causalOrder,
    'before-its-cause',
    [post('n1', 'a'), read('n2', ['a']), post('n2', 'b'), read('n3', ['b', 'a'])],
  ],
  [
    causalOrder,
    'order-changed',
    [post('n1', 'a'), post('n2', 'b'), read('n3', ['b']), read('n3', ['a', 'b'])],
  ],
])('history %# gets its verdict', ([judge, say, steps]) => {
  expect(judge.judge(historyOf(steps) as never)?.fact?.say).toBe(say)
})

const ofReads = [
  countedOnce,
  counterBounds,
  counterConvergence,
  deliveryIntegrity,
  eventualDelivery,
  causalOrder,
]

test.for<Judge<never, never>>([uniqueAnswers, agreement, ...ofReads])(
  '$name has no verdict if nothing was answered',
  (one) => {
    expect(one.judge(historyOf([last('n1', unknown)]) as never)).toBeUndefined()
  },
)

test.for<Judge<never, never>>(ofReads)(
  '$name neither passes nor blames an answer of another type',
  (one) => {
    for (const value of [null, '0', { count: 0 }, [{}]]) {
      expect(one.judge(historyOf([last('n1', value)]) as never)).toMatchObject({
        is: 'unknown',
        fact: { say: 'not-understood', id: 0 },
      })
    }
  },
)
