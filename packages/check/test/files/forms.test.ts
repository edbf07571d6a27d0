import { expect, test } from 'vitest'
import { judgeHistory, readHistory } from '../../src/files/index.ts'
import { type Case, op, outcomeOf } from './edn.ts'

const stale = (write: string, read: string): string =>
  op(0, 'write', '1', '1', write) + op(1, 'read', 'nil', 'nil', read)
const ids = (...all: string[]): string => all.map((id) => op(0, 'generate', 'nil', id)).join('')
const register = 'cas-register'
const session = { level: 'strong-session-serializable' } as const

test.for<Case>([
  ['an ignored :key', 'violated', register, stale(':key 1', ':key 2'), { ignoreFields: ['key'] }],
  [
    'an ignored :index',
    'violated',
    register,
    stale(':index 2', ':index 1'),
    { ignoreFields: ['index'] },
  ],
  [
    'an ignored :time',
    'violated',
    register,
    stale(':time 2', ':time "noon"'),
    { ignoreFields: ['time'] },
  ],
  ['an :index that goes back', 'refused', register, stale(':index 2', ':index 1')],
  ['a :time of another form', 'violated', register, stale(':time 2', ':time :noon')],
  ['times in strings', 'violated', register, stale(':time "1"', ':time "2"')],
  [
    'microseconds that go back',
    'refused',
    register,
    stale(':time "2024-01-01T00:00:00.0009Z"', ':time "2024-01-01T00:00:00.0001Z"'),
  ],
  ['a key in two forms', 'refused', register, stale(':key 1', ':key "1"')],
  [
    'a list in two forms',
    'refused',
    'list-append',
    op(0, 'txn', '[[:append 1 1]]') + op(0, 'txn', '[[:r "1" []]]'),
  ],
  [
    'a register in two forms',
    'refused',
    'multi-register',
    op(0, 'txn', '[[:w 1 1]]') + op(0, 'txn', '[[:r "1" nil]]'),
  ],
  ['an id in two forms', 'refused', 'unique-ids', ids('1', '"1"')],
  [
    'large ids with a fraction',
    'holds',
    'unique-ids',
    ids('9007199254740993.0', '9007199254740992.0'),
  ],
  [
    'a session without clients',
    'unknown',
    'rw-register',
    '{:type :ok :value [[:w 1 2]]}{:type :ok :value [[:r 1 nil]]}',
    session,
  ],
  [
    'a session whose time goes back',
    'holds',
    'rw-register',
    op(0, 'txn', '[[:r 1 nil]]', undefined, ':time 9') +
      op(0, 'txn', '[[:w 1 2]]', undefined, ':time 1'),
    session,
  ],
  ['a bank without accounts', 'unknown', 'bank', op(0, 'read', 'nil', '{}')],
  ['several words as a value', 'refused', register, '0\t:invoke\t:write\ta node b\n'],
  ['OK as an answer', 'holds', register, op(0, 'write', '1', '"OK"')],
  ['an empty list in a read', 'holds', 'set', op(0, 'add', '1') + op(0, 'read', '[]', '[1]')],
  ['a lock with a name', 'holds', 'mutex', op(0, 'acquire', ':a') + op(0, 'release', ':a')],
  [
    'a flag that is off',
    'holds',
    'list-append',
    op(0, 'txn', '[[:append 1 1]]'),
    { independent: false },
  ],
])('%s: %s', async ([, wanted, model, text, options]) => {
  const found = await outcomeOf(text, model, options)
  expect(typeof found === 'number' ? 'refused' : found).toBe(wanted)
})

test.for([':time :noon', ':time 1'])(
  '%s gives no second order, and causes a note',
  async (time) => {
    const text = op(0, 'write', '1', '1', ':time 9') + op(0, 'read', 'nil', '1', time)
    const { verdict, notes } = judgeHistory(await readHistory(text), register)
    expect([verdict.is, notes]).toEqual(['holds', [expect.stringContaining('file alone')]])
  },
)
