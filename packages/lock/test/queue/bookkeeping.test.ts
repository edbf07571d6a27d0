import { expect, test } from 'vitest'
import { coalesce } from '../../src/queue/coalesce.ts'
import { OrphanedEntries } from '../../src/queue/orphaned-entries.ts'

test('the newest thousand failed requests are looked for, at ever longer intervals', () => {
  const looks = new Map<string, number[]>()
  let extensions = 0
  const orphans = new OrphanedEntries(
    async ({ holder }) => void looks.set(holder, [...(looks.get(holder) ?? []), extensions]),
  )
  for (let i = 0; i <= 1_000; i++)
    orphans.track({ resource: 'r', holder: `a/${i}`, ttlMs: 100, holdersMax: 1 })
  while (++extensions <= 20) orphans.sweep()
  expect([looks.size, looks.get('a/0'), looks.get('a/1000')]).toEqual([
    1_000,
    undefined,
    [2, 4, 8, 16],
  ])
})

test('a caller never shares a question that began before it, and a failure ends with its question', async () => {
  let questions = 0
  const ask = coalesce(async () =>
    ++questions === 1 ? Promise.reject(new Error('lost')) : questions,
  )
  const first = ask().catch(() => 'failed')
  await Promise.resolve()
  expect(await Promise.all([first, ask(), ask()])).toEqual(['failed', 2, 2])
})
