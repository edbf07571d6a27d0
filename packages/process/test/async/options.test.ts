import { fc, test as property } from '@fast-check/vitest'
import { expect, test } from 'vitest'
import { checkOptions, option } from '../../src/async/index.ts'

const rules = {
  timeoutMs: option.duration(),
  waitMs: option.duration({ min: 0, max: Number.POSITIVE_INFINITY }),
  holdersMax: option.count({ max: Number.POSITIVE_INFINITY }),
  size: option.count(),
  factor: option.number({ min: 0 }),
  mode: option.oneOf('xa', 'at'),
  clock: option.having('sleep'),
  nodes: option.list,
  prefix: option.text,
}
const refusalOf = (options) => {
  try {
    checkOptions(options, rules)
    return undefined
  } catch (error) {
    return error.message
  }
}

property.prop([fc.oneof(fc.double(), fc.integer(), fc.anything())])(
  'a duration passes only if a timer can measure it',
  (value) => {
    const isValid =
      value === undefined || (typeof value === 'number' && value > 0 && value < 2 ** 31 - 0.999)
    fc.pre(typeof value !== 'number' || Math.abs(value - 2 ** 31) > 1)
    expect(refusalOf({ timeoutMs: value }) === undefined).toBe(isValid)
  },
)

test.for([
  { waitMs: 0 },
  { waitMs: Number.POSITIVE_INFINITY },
  { holdersMax: Number.POSITIVE_INFINITY },
  { size: undefined },
  { factor: 0.5 },
  { factor: Number.POSITIVE_INFINITY },
  { nodes: ['n1'], mode: 'at', clock: { sleep() {} } },
  // Settings that a program shares with other libraries.
  { host: 'a', lock: {}, code: 1, port: 0, suffix: '' },
  { timeout: 5, timeoutMs: 5_000 },
])('%j is accepted', (options) => expect(refusalOf(options)).toBeUndefined())

test.for([
  [{ size: 1.5 }, 'size must be a whole number of at least 1, not 1.5'],
  [{ size: Number.POSITIVE_INFINITY }, 'size must be a whole number of at least 1, not Infinity'],
  [{ factor: Number.NaN }, 'factor must be a number of at least 0, not NaN'],
  [{ waitMs: '5' }, 'waitMs must be a number of milliseconds of at least 0, not "5"'],
  [{ mode: 'XA' }, 'mode must be one of "xa", "at", not "XA"'],
  [
    { clock: 'redis://:secret@host' },
    'clock must be an object with sleep(), not this string of 20 characters',
  ],
  [{ nodes: [] }, 'nodes must be an array with at least one item, not an array of 0'],
  [undefined, 'the options must be an object, not undefined'],
])('%j is refused', ([options, message]) => expect(refusalOf(options)).toBe(message))

test.for([
  ['timeoutMS', 'timeoutMs'],
  ['timeout', 'timeoutMs'],
  ['timeout_ms', 'timeoutMs'],
  ['timeoutSeconds', 'timeoutMs'],
  ['timoutMs', 'timeoutMs'],
  ['tiemoutMs', 'timeoutMs'],
  ['waitms', 'waitMs'],
  ['maxHolders', 'holdersMax'],
  ['prefixx', 'prefix'],
  ['sizE', 'size'],
])('%s is taken for a misspelling of %s', ([name, meant]) => {
  expect(refusalOf({ [name]: 1 })).toBe(`there is no option ${name}: did you mean ${meant}?`)
})

test('a required option names what it expects, and a package may throw its own error', () => {
  const required = { name: option.required(option.text) }
  expect(() => checkOptions({}, required, (text) => new TypeError(text))).toThrow(
    new TypeError('name must be a string, not undefined'),
  )
})
