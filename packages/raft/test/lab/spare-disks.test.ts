import { expect, test } from 'vitest'
import type { RaftView } from '../../src/core/view.ts'
import { areSpare } from '../../src/lab/spare-disks.ts'

type Seen = Pick<RaftView, 'voters' | 'outgoing' | 'last' | 'durable'>

const three: Seen = { voters: ['n1', 'n2', 'n3'], outgoing: [], last: 5, durable: 5 }
const alone: Seen = { ...three, voters: ['n1'] }
const pair: Seen = { ...three, voters: ['n1', 'n2'] }

test.each<[why: string, disks: string[], views: Record<string, Seen>, areThey: boolean]>([
  ['one of three', ['n1'], { n1: three, n2: three, n3: three }, true],
  ['two of three', ['n1', 'n2'], { n1: three, n2: three, n3: three }, false],
  ['the only voter', ['n1'], { n1: alone, n2: alone, n3: alone }, false],
  ['a learner', ['n3'], { n1: alone, n2: alone, n3: alone }, true],
  [
    'one that the old voters need',
    ['n1'],
    { n1: { ...three, outgoing: ['n1'] }, n2: three, n3: three },
    false,
  ],
  ['one that a late node needs', ['n1'], { n1: three, n2: pair, n3: three }, false],
  ['one beside a node that is down', ['n1'], { n1: three, n3: three }, false],
  [
    'one beside a node that has not synced',
    ['n1'],
    { n1: three, n2: { ...three, durable: 4 }, n3: three },
    false,
  ],
  [
    'one of a cluster that is not founded',
    ['n1'],
    { n1: three, n2: { ...three, last: 0, durable: 0 }, n3: three },
    false,
  ],
])('the lab knows whether a cluster can do without %s', (_, disks, views, areThey) => {
  expect(areSpare(new Set(disks), new Map(Object.entries(views)))).toBe(areThey)
})

test('no disk is spare while a former voter is down, which may know other voters', () => {
  const views = new Map(Object.entries({ n1: alone, n2: alone }))
  expect([[], ['n3']].map((down) => areSpare(new Set(['n2']), views, down))).toEqual([true, false])
})
