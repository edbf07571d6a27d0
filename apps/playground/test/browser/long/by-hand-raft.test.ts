import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { findChromium, Playground } from '../browser.ts'
import { User, worlds } from '../by-hand.ts'
import { open, traceHash, unfold } from '../lab.ts'
import { drawLine, heal } from '../stage.ts'

const nodes = ['n1', 'n2', 'n3', 'n4', 'n5']

/** A leader of etcd that is cut off steps down after one election timeout, and the write must reach it before. */
async function setUp(user: User): Promise<void> {
  await user.do((page) => open(page, 'setup'))
  const form = user.page.getByTestId('form')
  const opened = await traceHash(user.page)
  await user.do(() => form.getByLabel('Nodes', { exact: true }).getByText('5').click())
  const larger = await traceHash(user.page, opened)
  await user.do((page) => unfold(page, 'settings'))
  const timeout = form.getByLabel('Election timeout (--election-timeout)')
  await user.do(() => timeout.fill('10000').then(() => timeout.press('Enter')))
  await traceHash(user.page, larger)
  await user.do((page) => page.getByTestId('setup').click())
}

describe.skipIf(!findChromium())('Raft by hand', () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start()
  })

  afterAll(() => playground.end())

  test.for(worlds)(
    'a write to the minority waits, and is overwritten, %s',
    { timeout: 240_000 },
    async (world) => {
      const user = await User.open(playground, 'raft', world, setUp)
      await user.sentence.getByText('Requests succeed').waitFor()
      const leader =
        (await user.page.locator('[data-role=leader]').getAttribute('data-participant')) ?? ''
      await user.talkTo(leader)
      const { minority, first } = await user.inTime(async () => {
        const side = await user.do((page) => drawLine(page, leader))
        expect(side).toHaveLength(2)
        await user.page.getByTestId('heal').first().waitFor()
        const write = await user.type('put x 1')
        await write.getByText('waits for a majority to store x=1').waitFor()
        return { minority: side, first: write }
      })
      await user.talkTo(nodes.find((id) => !minority.includes(id)) ?? '')
      await user.answerTo(await user.type('put x 2'))
      expect(await first.getAttribute('data-outcome')).toBe('invoke')
      await user.do(heal)
      expect(await user.answerTo(first, 'fail')).toContain('a new leader overwrote it')
      await user.sentence.getByText(`overwrote x=1 in the log of ${leader}`).waitFor()
      expect(await user.answerTo(await user.type('get x'))).toContain('get x → 2')
      await user.expectSuggestionDone()
      await user.finish()
    },
  )
})
