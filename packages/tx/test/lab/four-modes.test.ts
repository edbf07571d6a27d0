import { run, swarm } from '@lockstep/sim'
import { expect, test } from 'vitest'
import type { FourBooksView } from '../../src/lab/four-mode-bank.ts'
import { txLab } from '../../src/lab/lab.ts'

const id = 'tx-four-modes'

test.each(txLab.experiments.filter((one) => one.id === id))(
  'the guide of $id names the times that the bank has measured',
  async ({ scenario }) => {
    let books: FourBooksView['books'] = []
    await run(txLab, scenario, {
      onStep: (node, process) => {
        if (node === 'east') books = (process.view() as FourBooksView).books
      },
    })
    const measured = books.flatMap(({ heldMs }) => Object.values(heldMs).filter((ms) => ms > 0))
    for (const { experiments } of Object.values(txLab.words)) {
      const told = experiments[id]?.steps['times']?.text.match(/\d+(?= ms| 毫秒)/g)
      expect(told?.map(Number)).toEqual(measured)
    }
  },
)

test('four modes in the same banks survive every fault', async () => {
  const scenario = { ...txLab.scenario, nodes: 4, config: { mode: 'all' } } as const
  const { violation, unknown } = await swarm(txLab, scenario, { firstSeed: 0, runs: 15 })
  expect([violation, unknown]).toEqual([undefined, undefined])
})
