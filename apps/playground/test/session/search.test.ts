import { run } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { labNamed } from '../../src/areas.ts'
import { Page } from './page.ts'

test('a search finds a small run in which the broken rule does harm, and the present run stays', async () => {
  const page = new Page()
  await page.run({ type: 'open', scenario: labNamed('idgen').scenario })
  const before = page.opened
  const answer = await page.answer(
    page.ask({ type: 'search', lab: 'idgen', flaw: 'segment-before-sync' }),
  )
  if (answer.type !== 'found') throw new Error(`the answer was ${JSON.stringify(answer)}`)
  const again = await run(labNamed('idgen'), answer.scenario)
  expect(again.verdict.is).toBe('violated')
  expect(again.operations).toBeLessThan(20)
  expect(page.opened).toBe(before)
  await page.end()
})

test('a search ends when the person stops it, when a newer one begins, and with its session', async () => {
  const page = new Page()
  const search = { type: 'search', lab: 'raft', flaw: 'commit-older-term' } as const
  const stopped = page.ask(search)
  page.ask({ type: 'stop-search' })
  expect(await page.answer(stopped)).toMatchObject({ type: 'refused', code: 'stopped' })
  const replaced = page.ask(search)
  const newer = page.ask(search)
  expect(await page.answer(replaced)).toMatchObject({ type: 'refused', code: 'stopped' })
  await page.end()
  expect(await page.answer(newer)).toMatchObject({ type: 'refused', code: 'stopped' })
})

test('a search for an unknown rule is refused at once', async () => {
  const page = new Page()
  const asked = page.ask({ type: 'search', lab: 'raft', flaw: 'none' })
  expect(await page.answer(asked)).toMatchObject({ type: 'refused', code: 'unknown-flaw' })
  await page.end()
})
