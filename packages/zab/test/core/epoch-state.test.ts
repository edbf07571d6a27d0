import { describe, expect, test } from 'vitest'
import type { Notification } from '../../src/core/messages.ts'
import { refoundEnsemble } from '../../src/core/disaster-recovery.ts'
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

test('a server that must not bootstrap supports only candidates of an existing ensemble', () => {
  const n1 = new Driven({ bootstrap: false })
  n1.elect()
  n1.receive('n2', voteOfN2(null, voters))
  n1.pass(100)
  expect(n1.node.view()).toMatchObject({ standing: 'looking', vote: 'n1' })
  n1.receive('n2', voteOfN2(5, voters))
  n1.pass(100)
  expect(n1.node.view()).toMatchObject({ standing: 'following', leader: 'n2' })
})

test('a single voter that must not bootstrap leads only from a used disk', () => {
  const options = { voters: ['n1'], bootstrap: false }
  const own = [{ ...used[0], voters: ['n1'] }, ...used.slice(1)]
  const servers = [new Driven(options), new Driven(options, diskOf(own))]
  for (const server of servers) server.pass(10_000)
  expect(servers.map(({ node }) => node.view().isServing)).toEqual([false, true])
})

describe('a single voter with an empty disk and an observer', () => {
  function waiting(): Driven {
    const n1 = new Driven({ voters: ['n1'], observers: ['n2'], bootstrapDelayMs: 1000 })
    n1.pass(900)
    expect(n1.node.view().acceptedEpoch).toBe(0)
    return n1
  }

  test('bootstraps after the delay, or as soon as the observer turns out to be empty', () => {
    const [alone, met] = [waiting(), waiting()]
    alone.pass(300)
    met.say('n2', { type: 'FollowerInfo', acceptedEpoch: 0, currentEpoch: 0, founding: null })
    expect([alone, met].map(({ node }) => node.view().isServing)).toEqual([true, true])
  })

  test('does not bootstrap while the observer shows a history', () => {
    const n1 = waiting()
    for (let attempt = 0; attempt < 5; attempt++) {
      n1.say('n2', { type: 'FollowerInfo', acceptedEpoch: 1, currentEpoch: 1, founding: 5 })
      n1.sent.length = 0
      n1.forget('n2')
      n1.pass(900)
    }
    expect(n1.node.view().acceptedEpoch).toBe(0)
    expect(n1.node.zab.gaveUp).toContain('lockstep zk recover')
  })
})
