import { expect, test } from 'vitest'
import { InvalidOptionError, LockstepError, messageOf } from '../../src/async/index.ts'

class OwnError extends LockstepError {}
class OtherError extends LockstepError {}

test('every error is a LockstepError, and a subclass has only its own instances', () => {
  const own = new OwnError('late', 'too late', { kind: 'timeout', maybeApplied: true })
  expect(own).toMatchObject({ code: 'late', kind: 'timeout', maybeApplied: true })
  expect([own instanceof LockstepError, own instanceof OwnError]).toEqual([true, true])
  expect(own instanceof OtherError).toBe(false)
  expect('cause' in own).toBe(false)
  for (const other of [new Error('x'), null, 'text', { code: 'late' }]) {
    expect(other instanceof LockstepError).toBe(false)
  }
})

test('an invalid option is a RangeError and a LockstepError', () => {
  const error = new InvalidOptionError('wrong')
  expect([error instanceof RangeError, error instanceof LockstepError]).toEqual([true, true])
  expect(error).toMatchObject({ name: 'RangeError', code: 'invalid-option', kind: 'invalid' })
  expect(error instanceof OwnError).toBe(false)
})

test('anything that is thrown has a message', () => {
  const refused = new AggregateError([
    new Error('refused by ::1'),
    new Error('refused by 127.0.0.1'),
  ])
  expect([new Error('a'), 'b', undefined, Object.create(null), refused].map(messageOf)).toEqual([
    'a',
    'b',
    'undefined',
    '[object Object]',
    'refused by ::1; refused by 127.0.0.1',
  ])
})
