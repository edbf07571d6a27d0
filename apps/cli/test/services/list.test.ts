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

test('the list has the lessons, and its last line leads to the flaws', async () => {
  const { stdout } = await lockstep(['list'])
  expect(stdout).toMatch(/raft-election .* expected: safe\n/)
  expect(stdout).toMatch(/raft-figure-8 .* expected: violation\n/)
  expect(stdout).not.toContain('vote-twice')
  expect(stdout.trimEnd().split('\n').at(-1)).toContain('lockstep list --flaws')
})

test("--flaws with a lab lists only that lab's flaws, also as JSON", async () => {
  const { stdout } = await lockstep(['list', '--flaws', 'raft'])
  expect(stdout).toContain('vote-twice')
  expect(stdout).not.toMatch(/fence-ignored|raft-election/)
  const { labs } = JSON.parse((await lockstep(['list', '--flaws', 'raft', '--json'])).stdout)
  expect(labs).toMatchObject([{ name: 'raft' }])
  expect(labs[0].flaws).toContainEqual(expect.objectContaining({ name: 'vote-twice' }))
})

test.each([
  ['--flaws paxos', 'Choose one of: raft'],
  ['election --flaws', 'takes no search term'],
])('list %s is a usage error', async (words, remedy) => {
  const { code, stdout, stderr } = await lockstep(['list', ...words.split(' ')])
  expect([code, stdout]).toEqual([2, ''])
  expect(stderr).toContain(remedy)
})
