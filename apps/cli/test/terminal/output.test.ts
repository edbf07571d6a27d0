import { expect, test } from 'vitest'
import { table } from '../../src/terminal/output.ts'

test('a sentence below a table does not widen its first column', () => {
  const rows = [['node', 'role'], ['n1', 'looking'], ['There is no leader.']]
  expect(table(rows)).toEqual(['node  role', 'n1    looking', 'There is no leader.'])
})
