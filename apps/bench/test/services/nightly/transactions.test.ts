import { hasServer } from '@lockstep/servers'
import { expect, test, vi } from 'vitest'
import { benchTransactions } from '../../../src/transactions/transactions.ts'

test.skipIf(!hasServer('postgres'))('the bench of transactions measures every figure', async () => {
  const warned = vi.spyOn(process, 'emitWarning')
  const rows = await benchTransactions({ outstanding: [1, 4], rounds: 1, roundMs: 50, inDoubt: 25 })
  expect(JSON.stringify(warned.mock.calls)).not.toContain('client.query()')
  expect(rows).toHaveLength(27)
  expect(rows.filter(({ value }) => !(value > 0))).toEqual([])
  expect(rows.at(-1)?.figure).toBe('seconds until 25 in doubt have ended')
})
