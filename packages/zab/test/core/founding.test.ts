import { expect, test } from 'vitest'
import type { Notification } from '../../src/core/messages.ts'
import { refoundEnsemble } from '../../src/core/refounding.ts'
import type { DiskRecord } from '../../src/core/storage.ts'
import { noZxid } from '../../src/core/zxid.ts'
import { Driven } from './driven.ts'
import { epochOf } from './histories.ts'

const voters = ['n1', 'n2', 'n3']
const diskOf = (entries: readonly unknown[]) => ({
  snapshot: undefined,
  first: 0,
  entries: entries as readonly DiskRecord[],
})
const used: readonly DiskRecord[] = [
  { type: 'accepted-epoch', epoch: 1, founding: 5, voters },
  { type: 'current-epoch', epoch: 1 },
  ...epochOf(1, 3),
]

function voteOfN2(founding: number | null, known: readonly string[]): Notification {
  const vote = { leader: 'n2', epoch: 9, zxid: noZxid, founding }
  return { type: 'Notification', standing: 'looking', round: 1, vote, voters: known }
}

test('a server does not start with other voters than its disk has', () => {
  expect(() => new Driven({ voters: ['n1'] }, diskOf(used))).toThrow(/voters n1, n2, n3/)
  expect(new Driven({ voters: voters.toReversed() }, diskOf(used)).node.view().last).toBe(3)
})

test('a server does not start from the disk of another protocol', () => {
  expect(() => new Driven({}, diskOf([{ type: 'vote', term: 1 }]))).toThrow(/another directory/)
})

test('founders with different voters notice it, and take no votes of each other', () => {
  const n1 = new Driven()
  n1.receive('n2', voteOfN2(null, ['n1', 'n2']))
  expect(n1.marks).toContain('met another ensemble')
  expect(n1.node.view().vote).toBe('n1')
  n1.receive('n2', voteOfN2(null, voters))
  expect(n1.node.view().vote).toBe('n2')
})

test('a survivor that founds a new ensemble keeps its history, and ignores the old disks', () => {
  const source = { random: () => 0.5 }
  const plan = refoundEnsemble(diskOf(used), source)
  expect(plan).toMatchObject({ voters, epoch: 1, last: { epoch: 1, counter: 3 } })
  const n1 = new Driven({}, diskOf([...used, ...(plan?.records ?? [])]))
  n1.receive('n2', voteOfN2(5, voters))
  expect(n1.node.view()).toMatchObject({ last: 3, vote: 'n1' })
  expect(refoundEnsemble(diskOf([]), source)).toBeUndefined()
})
