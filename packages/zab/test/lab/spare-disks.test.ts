import { swarm, swarmVerdict } from '@lockstep/sim'
import { expect, test } from 'vitest'
import { zabLab } from '../../src/lab/lab.ts'
import { areSpare } from '../../src/lab/spare-disks.ts'

const view = { voters: ['n1', 'n2', 'n3', 'n4'], needed: 3 }

test.each<[disks: string, views: Record<string, object>, areThey: boolean]>([
  ['n1', { n2: view }, true],
  ['n1 n2', { n3: view }, false],
  ['n1 n5', { n2: view }, true],
  ['n1', {}, false],
])(
  'an ensemble of four voters and the observer n5, without the disks of %s',
  (disks, views, areThey) => {
    expect(areSpare(new Set(disks.split(' ')), new Map(Object.entries(views)))).toBe(areThey)
  },
)

test('a swarm leaves three voters enough disks, although two of them are a minority of all servers', async () => {
  const faults = { everyMs: 100, kinds: { 'lose-disk': 1 }, settings: false }
  const scenario = { ...zabLab.scenario, nodes: 5, config: { observers: 2 }, faults }
  const verdictOf = async (lab: typeof zabLab) =>
    swarmVerdict(await swarm(lab, scenario, { firstSeed: 0, runs: 15 })).is
  expect(await verdictOf(zabLab)).toBe('holds')
  expect(await verdictOf({ ...zabLab, areSpare: () => true })).toBe('violated')
})
