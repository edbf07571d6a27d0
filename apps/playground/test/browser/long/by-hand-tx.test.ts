import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { findChromium, Playground } from '../browser.ts'
import { User, worlds } from '../by-hand.ts'
import { choose, open, traceHash } from '../lab.ts'

/** `commit` is the button of a TM that outlives its coordinator. Without one, the recovery decides. */
const experiments = [
  {
    name: 'AT like Seata',
    settings: {},
    steps: { first: 'Phase 1', coordinator: 'tc', commit: 'Commit' },
    seen: { card: /undo_log/, held: 'global locks and undo logs', ended: 'is committed at' },
  },
  {
    name: 'XA in the library',
    settings: { mode: 'xa', like: 'lockstep' },
    steps: { first: 'Prepare', coordinator: 'n1' },
    seen: { card: /XA row lock/, held: 'rows stay locked', ended: 'rolled back, and unlocked' },
  },
  {
    name: 'TCC like Seata',
    settings: { mode: 'tcc' },
    steps: { first: 'Try', coordinator: 'tc', commit: 'Confirm' },
    seen: { card: /10 frozen/, held: 'keeps 10 reserved', ended: 'is confirmed' },
  },
  {
    name: 'a saga like Seata',
    settings: { mode: 'saga' },
    steps: { first: 'Debit', coordinator: 'n1' },
    seen: { card: /−10 committed/, held: 'debit is committed', ended: 'saga is rolled back' },
  },
]

describe.skipIf(!findChromium())('a user kills the coordinator between the phases', () => {
  let playground: Playground

  beforeAll(async () => {
    playground = await Playground.start()
  })

  afterAll(() => playground.end())

  test.for(experiments.flatMap((one) => worlds.map((world) => ({ ...one, world }))))(
    '$name, $world',
    async ({ settings: { mode, like }, steps: { first, coordinator, commit }, seen, world }) => {
      const user = await User.open(playground, 'tx', world, async (own) => {
        if (like !== undefined) await own.do((page) => choose(page, 'like', like))
        if (mode === undefined) return
        const before = await traceHash(own.page)
        await own.do((page) => open(page, 'setup'))
        await own.do((page) => page.getByLabel('Mode', { exact: true }).selectOption(mode))
        await traceHash(own.page, before)
        await own.page.keyboard.press('Escape')
      })
      await user.sentence.getByText('Requests succeed').waitFor()
      expect(await user.answerTo(await user.press('n1', first))).toMatch(/phase one is done/)
      await user.act(coordinator, 'Kill')
      await user.sentence.getByText(new RegExp(`is down.*${seen.held}`)).waitFor()
      await user.card('east').getByText(seen.card).first().waitFor()
      await user.act(coordinator, 'Restart')
      if (commit !== undefined) {
        await user.sentence.getByText(/TC has restarted|Requests succeed/).waitFor()
        await user.answerTo(await user.press('n1', commit))
      }
      await user.sentence.getByText(seen.ended).waitFor()
      await user.expectSuggestionDone()
      await user.finish()
    },
  )
})
