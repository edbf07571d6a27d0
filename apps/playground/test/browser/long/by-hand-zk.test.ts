import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { findChromium, Playground } from '../browser.ts'
import { User, worlds } from '../by-hand.ts'
import { more } from '../stage.ts'

describe.skipIf(!findChromium())('ZooKeeper by hand', () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start()
  })

  afterAll(() => playground.end())

  test.for(worlds)(
    'a session expires, and a follower lags until a sync, %s',
    { timeout: 240_000 },
    async (world) => {
      const user = await User.open(playground, 'zk', world)
      await user.sentence.getByText('Requests succeed').waitFor()
      const holderOf = async (role: string): Promise<string> =>
        (await user.page.locator(`[data-role=${role}]`).first().getAttribute('data-participant')) ??
        ''
      const [leader, follower] = [await holderOf('leader'), await holderOf('follower')]
      await user.answerTo(await user.type('create -e /a 1'))
      await user.answerTo(await user.type('create /b 1'))
      await user.talkTo(follower)
      expect(await user.answerTo(await user.type('get -w /a'))).toContain('→ 1')
      await user.talkTo('')
      await user.pauseClient()
      await user.answers.getByText('WatchedEvent NodeDeleted /a').waitFor()
      await user.sentence.getByText('session expired, so its ephemeral /a was deleted').waitFor()

      await user.do((page) => more(page, leader, new RegExp(`^Link.* ${follower}`), /^Slow /))
      await user.sentence.getByText(/slow/).waitFor()
      await user.talkTo(leader)
      // The write reaches the follower after 8 s.
      await user.inTime(async () => {
        await user.answerTo(await user.type('set /b 2'))
        await user.talkTo(follower)
        expect(await user.answerTo(await user.type('get /b'))).toContain('get /b → 1')
      })
      expect(await user.answerTo(await user.type('synced /b'))).toContain('synced /b → 2')
      await user.expectSuggestionDone()
      await user.finish()
    },
  )
})
