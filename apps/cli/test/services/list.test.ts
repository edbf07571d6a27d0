import { expect, test } from 'vitest'
import { lockstep } from '../command.ts'

test('a term lists its lessons, the best first, in the language of the term', async () => {
  const english = await lockstep(['list', 'clock', 'rollback'])
  expect(english.stdout).toMatch(/^ids-clock-set-back +step \d +Clock rollback/)
  expect(english.code).toBe(0)
  const { lessons } = JSON.parse((await lockstep(['list', '--json', '时钟回拨'])).stdout)
  expect(lessons[0]).toMatchObject({
    id: 'ids-clock-set-back',
    title: expect.stringMatching(/^时钟回拨/),
  })
})

test('a term that no lesson has exits with 1', async () => {
  const { code, stdout, stderr } = await lockstep(['list', 'blockchain'])
  expect([code, stdout]).toEqual([1, ''])
  expect(stderr).toContain("No lesson mentions 'blockchain'")
  const json = await lockstep(['list', 'blockchain', '--json'])
  expect([json.code, JSON.parse(json.stdout)]).toEqual([1, { lessons: [] }])
})
