import { expect, test } from 'vitest'
import { isRetryableConflict } from '../../src/async/conflict.ts'
import { LockstepError } from '../../src/async/errors.ts'

const deadlock = Object.assign(new Error('a deadlock'), { code: 'ER_LOCK_DEADLOCK' })
const wrappers: readonly ((cause: Error) => Error)[] = [
  (cause) => cause,
  (cause) => new LockstepError('rolled-back', 'a vote', { kind: 'conflict', cause }),
  (original) => Object.assign(new Error('of Sequelize'), { sql: 'update', original }),
]

test.each([
  ['row-locked', {}],
  ['rolled-back', { cause: deadlock }],
  ['rollback-only', { cause: deadlock }],
  ['refused', { isRetryable: true }],
  ['store', { name: 'LockError' }],
])('the conflict %s is retried, unless it may have taken effect', (code, fields) => {
  for (const maybeApplied of [false, true]) {
    const error = Object.assign(
      new LockstepError(code, 'failed', { kind: 'conflict', maybeApplied }),
      fields,
    )
    for (const wrap of wrappers) expect(isRetryableConflict(wrap(error))).toBe(!maybeApplied)
  }
})
