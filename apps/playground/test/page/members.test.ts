import type { Scenario } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { clientsAt } from '../../src/page/run/participants.ts'
import { roleSpans } from '../../src/page/run/roles.ts'
import { played } from './played.ts'

const replaced: Scenario = {
  v: 1,
  lab: 'raft',
  seed: 1,
  nodes: 3,
  work: { script: [], timeoutMs: 2_000 },
  faults: [1, 2, 3].flatMap((n) => [
    { do: 'add', node: `n${n + 3}`, at: 1_000 * n } as const,
    { do: 'remove', node: `n${n}`, at: 1_000 * n + 500 } as const,
  ]),
  healMs: 6_000,
  quietMs: 1_000,
}

test('a node has a lane only while it is a member, and the operator appears with the first change', async () => {
  const { run } = await played(replaced)
  expect(run.nodesAt(run.length)).toEqual(['n4', 'n5', 'n6'])
  expect(run.next).toBe('n7')
  expect(roleSpans(run, 'n1').at(-1)?.to).toBeLessThan(2_000_000)
  expect(roleSpans(run, 'n4')[0]?.from).toBeGreaterThanOrEqual(1_000_000)
  expect(clientsAt(run, run.rowAt(900_000))).not.toContain('operator')
  expect(clientsAt(run, run.rowAt(1_400_000))).toContain('operator')
})
