import { expect, test } from 'vitest'
import { judgeHistory, readHistory } from '../../src/files/index.ts'
import { type Case, op, outcomeOf } from './edn.ts'

const register = 'cas-register'
const read = (answer: string): string => op(1, 'read', 'nil', answer)
const one = op(0, 'write', '1')
const swapped = (answer: string): string => one + op(0, 'cas', '[1 2]', answer)
const replaced = op(0, 'write', ':a', 'nil') + op(0, 'write', ':b', ':a')
const totals = op(0, 'add', '1') + op(0, 'add', '1', '2')

test.for<Case>([
  ['a register read with 0', 'holds', register, one + op(0, 'read', '0', '1')],
  ['a stale read with 0', 'violated', register, one + op(0, 'read', '0', 'nil')],
  ['a counter read with 0', 'holds', 'counter', op(0, 'add', '1') + op(0, 'read', '0', '1')],
  ['a set read with 0', 'holds', 'set', op(0, 'add', '1') + op(0, 'read', '0', '[1]')],
  ['a bank read with 0', 'holds', 'bank', op(0, 'read', '0', '{0 1}'), { total: 1 }],
  ['an id asked for with ""', 'holds', 'unique-ids', op(0, 'generate', '""', '"a"')],

  ['writes that answer the previous value', 'holds', register, replaced + read(':b')],
  ['a stale read after such writes', 'violated', register, replaced + read(':a')],
  ['a write that answers a revision', 'holds', register, op(0, 'write', '1', '70') + read('1')],
  ['a revision that is read', 2, register, op(0, 'write', '1', '70') + read('70')],
  ['a write that answers 0', 2, register, op(0, 'write', '1', '0')],
  ['a write that answers a reason', 2, register, op(0, 'write', '1', ':timeout')],

  ['a swap that answers the new value', 'holds', register, swapped('2') + read('2')],
  ['a swap that answers the old value', 'holds', register, swapped('1') + read('2')],
  ['a stale read after such a swap', 'violated', register, swapped('2') + read('1')],
  ['a swap that answers a third value', 4, register, swapped('3')],
  ['swaps that answer what they found', 6, register, swapped('1') + op(0, 'cas', '[1 2]', '2')],

  ['additions that answer the total', 'holds', 'counter', totals + read('2')],
  ['a lost addition among them', 'violated', 'counter', totals + read('1')],
  ['a total of 0', 'holds', 'counter', op(0, 'add', '1') + op(0, 'add', '-1', '0') + read('0')],
  ['a 0 that is no total', 2, 'counter', op(0, 'add', '1', '0') + read('1')],
  ['an addition that answers a count', 'holds', 'set', op(0, 'add', '7', '1') + read('[7]')],
  ['an addition that answers the set', 'holds', 'set', op(0, 'add', '7', '[7]') + read('[7]')],
  ['an addition that answers false', 2, 'set', op(0, 'add', '7', 'false') + read('[]')],

  ['a fencing token', 'holds', 'mutex', op(0, 'acquire', 'nil', '7') + op(0, 'release', 'nil')],
  [
    'two tokens at once',
    'violated',
    'mutex',
    op(0, 'acquire', 'nil', '7') + op(1, 'acquire', 'nil', '8'),
  ],
  ['a lock that answers 0', 2, 'mutex', op(0, 'acquire', 'nil', '0')],
])('%s: %s', async ([, wanted, model, text, options]) => {
  expect(await outcomeOf(text, model, options)).toBe(wanted)
})

test('the output says that such answers were not judged', async () => {
  const { notes } = judgeHistory(await readHistory(swapped('2')), register)
  expect(notes).toEqual([expect.stringContaining('not judged')])
})
