import { expect, test } from 'vitest'
import { type Case, event, op, outcomeOf } from './edn.ts'

const register = 'cas-register'
const lists = 'list-append'
const txn = (asked: string, answer = asked): string => op(0, 'txn', asked, answer)
const read = (answer: string): string => op(1, 'read', 'nil', answer)
const lost = (f: string, asked: string, ended: string): string =>
  event(5, 'invoke', f, asked) + event(5, 'info', f, ended)
const emptyRead = event(1, 'invoke', 'read') + event(1, 'ok', 'read')
const table = (
  ...calls: readonly (readonly [f: string, asked: string, answer: string])[]
): string =>
  calls
    .map(([f, asked, answer]) => `0\t:invoke\t:${f}\t${asked}\n0\t:ok\t:${f}\t${answer}\n`)
    .join('')
const staleUntil = (last: string): string =>
  table(['add', '2', '2'], ['read', 'nil', '0'], ['read', 'nil', last])
const appended = txn('[[:append 1 2]]') + txn('[[:append 1 1]]')

test.for<Case>([
  ['a write that only an :info names', 2, register, lost('write', 'nil', '5') + read('5')],
  ['a write that an :info changes', 2, register, lost('write', '4', '5') + read('5')],
  ['a swap that an :info changes', 2, register, lost('cas', '[nil 4]', '[nil 5]') + read('5')],
  ['an element that an :info changes', 2, 'set', lost('add', '4', '5') + read('[5]')],
  ['an amount that an :info changes', 2, 'counter', lost('add', '4', '5') + read('5')],
  [
    'an append that only an :info names',
    2,
    lists,
    lost('txn', '[]', '[[:append 1 2]]') + txn('[[:r 1 [2]]]'),
  ],
  [
    'a step that only an :info names',
    2,
    'multi-register',
    lost('txn', '[]', '[[:w 1 2]]') + txn('[[:r 1 2]]'),
  ],
  [
    'a reason as the value of an :info',
    'holds',
    register,
    lost('write', '4', ':timed-out') + read('4'),
  ],
  ['a value that no :info names', 'violated', register, lost('write', '4', '5') + read('6')],

  ['a register read without a value', 4, register, op(0, 'write', '1') + emptyRead],
  ['a counter read without a value', 4, 'counter', op(0, 'add', '1') + emptyRead],
  ['a set read without a value', 4, 'set', op(0, 'add', '1') + emptyRead],
  ['a list read without a value', 4, lists, txn('[[:append 1 2]]') + txn('[[:r 1]]')],
  ['a step without a value', 4, 'rw-register', txn('[[:w 1 2]]') + txn('[[:r 1]]')],
  [
    'one of several registers without a value',
    4,
    'multi-register',
    txn('[[:w 1 2]]') + txn('[[:read 1]]'),
  ],
  [
    'a nil with an error',
    4,
    register,
    op(0, 'write', '1') + op(1, 'read', 'nil', 'nil', ':error :timeout'),
  ],
  ['a nil that is left out', 'holds', register, emptyRead + op(0, 'write', '1')],
  [
    'a stale read beside one without a value',
    'violated',
    register,
    emptyRead + op(0, 'write', '1') + read('nil'),
  ],

  ['a list read as a set', 6, lists, appended + txn('[[:r 1 nil]]', '[[:r 1 #{2 1}]]')],
  ['a set in the first event', 1, lists, event(0, 'ok', 'txn', '[[:r 1 #{2 1}]]')],
  ['sets that have only one order', 'holds', lists, txn('[[:r 1 #{}] [:append 1 2] [:r 1 #{2}]]')],
  ['appends invoked as []', 1, lists, txn('[]', '[[:append 1 2]]')],
  ['writes invoked as []', 1, 'rw-register', txn('[]', '[[:w 1 2]]')],

  ['a boolean as a string', 4, register, op(0, 'write', 'true') + read('"true"')],
  [
    'nested numbers as strings',
    4,
    register,
    op(0, 'write', '{:a [1 2 3]}') + read('{:a ["1" "2" "3"]}'),
  ],
  ['a list as JSON', 4, register, op(0, 'write', '[1 2 3]') + read('"[1,2,3]"')],
  ['a nested element as a string', 4, 'set', op(0, 'add', '[true]') + read('[["true"]]')],
  ['a nested step as a string', 4, 'multi-register', txn('[[:w 1 [1]]]') + txn('[[:r 1 ["1"]]]')],
  ['a boolean step as a string', 4, 'rw-register', txn('[[:w 1 true]]') + txn('[[:r 1 "true"]]')],
  [
    'a boolean key as a string',
    3,
    register,
    op(0, 'write', '1', '1', ':key true') + op(0, 'read', 'nil', 'nil', ':key "true"'),
  ],
  ['two strings of one number', 'violated', register, op(0, 'write', '"01"') + read('"1"')],

  ['a counter that converges in history.txt', 5, 'counter', staleUntil('2')],
  ['a counter that does not', 'violated', 'counter', staleUntil('1')],
])('%s: %s', async ([, wanted, model, text, options]) => {
  expect(await outcomeOf(text, model, options)).toBe(wanted)
})
