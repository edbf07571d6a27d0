import { expect, test } from 'vitest'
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
