import { expect, test } from 'vitest'
import { recoverOnce } from '../../src/core/recovery.ts'
import { soundRules } from '../../src/core/rules.ts'

test('a prepared branch of a process that the log does not know stays, and is reported', async () => {
  const [known, unknown, active] = ['old/1', 'lost/1', 'now/1'].map((id) => `lockstep/shop/${id}`)
  const [ended, failures] = [[], []]
  const recovered = await recoverOnce(
    {
      name: 'db',
      names: new Set(['db']),
      resource: {
        prepared: async () => [known, unknown, active].map((id) => `${id}/db`),
        finish: async ({ id }) => (ended.push(id), 'rolled-back'),
      },
      decided: { lastBranchesIn: () => [], uncommittedIn: () => [] },
      rules: soundRules,
      observer: { recovered() {}, failed: (_, error) => failures.push(error.message) },
    },
    {
      coordinator: 'shop',
      life: 'now',
      lives: new Set(['old', 'now']),
      next: 2,
      committed: new Set(),
      active: new Set([active]),
    },
  )
  expect([recovered, ended, failures]).toEqual([
    { committed: 0, rolledBack: 1, failed: 1 },
    [`${known}/db`],
    [expect.stringContaining(`${unknown}/db stays prepared`)],
  ])
})
