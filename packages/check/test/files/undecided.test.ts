import { expect, test } from 'vitest'
import { type Case, event, op, outcomeOf } from './edn.ts'

const final = ':final? true'
const overlapping = (first: string, second: string): string =>
  op(0, 'add', '1') +
  event(1, 'invoke', 'read', 'nil') +
  op(2, 'read', 'nil', second) +
  event(1, 'ok', 'read', first)
const added = event(0, 'ok', 'add', '1')
const moved = op(0, 'transfer', '{:amount 3}') + op(0, 'read', 'nil', '{0 5, 1 3}')
const rolledBack = (step: string): string =>
  op(0, 'txn', `[[:${step} 1 1]]`) + op(0, 'rollback', `[[:${step} 1 2]]`)
const finalOnSecondKey = (stale: string, complete: string): string =>
  op(0, 'add', '[1 1]') +
  op(1, 'read', '[1 nil]', `[1 ${stale}]`) +
  op(0, 'add', '[2 1]') +
  op(0, 'read', '[2 nil]', `[2 ${complete}]`, final)

test.for<Case>([
  ['an incomplete read beside the last one', 'unknown', 'set', overlapping('[]', '[1]')],
  ['an incomplete last read', 'violated', 'set', overlapping('[1]', '[]')],
  ['complete last reads', 'holds', 'set', overlapping('[1]', '[1]')],
  [
    'ends of which one may be the last read',
    'unknown',
    'set',
    added + event(1, 'ok', 'read', '[1]') + event(0, 'ok', 'read', '[]'),
  ],
  ['ends with one read', 'violated', 'set', added + event(0, 'ok', 'read', '[]')],
  ['a read that names a key', 3, 'set', op(0, 'add', '1') + op(0, 'read', '[7 nil]', '[1]')],
  ['one read after a transfer', 'unknown', 'bank', moved],
  ['one read with a total', 'holds', 'bank', moved, { total: 8 }],
  ['a rollback of appends', 3, 'list-append', rolledBack('append')],
  ['a rollback of writes', 3, 'rw-register', rolledBack('w')],
  ['a rollback of several registers', 3, 'multi-register', rolledBack('w')],
  ['an ignored :f', 'holds', 'rw-register', rolledBack('w'), { ignoreFields: ['f'] }],
  ['one name for all transactions', 'holds', 'rw-register', op(0, 'exec', '[[:w 1 1]]')],
  [
    'transactions called read and write',
    'holds',
    'rw-register',
    op(0, 'write', '[[:w 1 1]]') + op(0, 'read', '[[:r 1 1]]'),
  ],
  ['a counter whose key has no final read', 'unknown', 'counter', finalOnSecondKey('0', '1')],
  ['a set whose key has no final read', 'unknown', 'set', finalOnSecondKey('[]', '[1]')],
])('%s: %s', async ([, wanted, model, text, options]) => {
  expect(await outcomeOf(text, model, options)).toBe(wanted)
})
