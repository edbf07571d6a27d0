import type { SqlStatements } from '@lockstep/drivers'
import { expect, test } from 'vitest'
import { NativeSequence } from '../../src/sequence/native-sequence.ts'

const never = (dialect: SqlStatements['dialect']): SqlStatements => ({
  dialect,
  query: () => new Promise(() => {}),
})

test.for(['mysql', 'sqlite'] as const)('native sequences of %s are refused', (dialect) => {
  const open = (): NativeSequence => new NativeSequence({ database: never(dialect), name: 'x' })
  expect(open).toThrow(/use a DatabaseSequence/)
})

test('a name that is not valid is refused', () => {
  const name = "x'); drop table y"
  const open = (): NativeSequence => new NativeSequence({ database: never('postgres'), name })
  expect(open).toThrow(/not a valid name for a table or sequence/)
})
