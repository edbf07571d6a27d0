import { toldSteps } from '@lockstep/sim/testing'
import { expect, test } from 'vitest'
import { lockLab } from '../../src/lab/lab.ts'

/** What the steps of an experiment say. */
async function told(id: string): Promise<readonly string[]> {
  const scenario = lockLab.experiments.find((one) => one.id === id)?.scenario
  if (scenario === undefined) throw new Error(`there is no experiment ${id}`)
  return (await toldSteps(lockLab, scenario)).map(({ text }) => text)
}

test('a step says what arrived and what followed', async () => {
  const steps = await told('lock-pause-fenced')
  expect(steps).toContain(
    'n2 gets the answer that the lock is taken from redis. n2 waits for the lock of the opera. n2 sends redis a request for a call when the lock is free.',
  )
  expect(steps).toContain(
    'db gets the sale of seat 1, with token 310 from n1. db refused token 310 for the opera, because it knows token 723. db sends n1 the answer that its token is too old.',
  )
})

test.each(['lock-kinds-zookeeper', 'lock-kinds-raft'])(
  '%s names the requests of the real client',
  async (id) => {
    const said = (await told(id)).join(' ')
    const requests = [
      'for a session',
      'a new entry',
      'who stands in',
      'when an entry is gone',
      'the removal',
    ]
    expect(requests.filter((text) => !said.includes(text))).toEqual([])
  },
)
