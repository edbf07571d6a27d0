import { readFileSync } from 'node:fs'
import { swarm, swarmScenario } from '@lockstep/sim'
import { labCases } from '@lockstep/sim/testing'
import { describe, expect, test } from 'vitest'
import tickets from '../../example/tickets.ts'
import { treeGroup } from '../../lab/tree/lab.ts'

const read = (path: string): string =>
  readFileSync(new URL(path, import.meta.url), 'utf8').replaceAll('\r\n', '\n')

describe('a ticket service beside a ZooKeeper group', () => {
  test.each(labCases(tickets, { runs: 30 }))('$name', ({ run }) => run(), 120_000)

  test('is the example in the manual', () => {
    expect(read('../../../../docs/guides/composition.md')).toContain(
      read('../../example/tickets.ts'),
    )
  })

  test("finds a flaw of the broadcast by its own checker, without the group's invariants", async () => {
    const flawed = swarmScenario(tickets, ['leader-without-history'])
    const { violation } = await swarm(tickets, flawed, { firstSeed: 0, runs: 300 })
    expect(violation?.verdict).toMatchObject({ by: 'uniqueness' })
  })

  test('holds when disks are lost', async () => {
    const faults = { everyMs: 200, kinds: { 'lose-disk': 2, crash: 1 }, settings: true }
    const report = await swarm(tickets, { ...tickets.scenario, faults }, { firstSeed: 0, runs: 20 })
    expect(report.violation).toBeUndefined()
    expect(report.faults?.kinds['lose-disk']?.injected).toBeGreaterThan(0)
  })
})

test.each(['vote-twice', 'read-goes-back'])('a tree refuses the flaw %s', (flaw) => {
  expect(() => treeGroup({ name: 'zk', members: ['z1'], flaws: [flaw] })).toThrow(RangeError)
})
