import { describe, expect, it } from 'vitest'
import { paper } from '../../../src/core/rules.ts'
import { ask, change, clusterOf, config, steps, used } from './script.ts'

const options = { config, rules: paper }

describe('a change whose quorum needs a newcomer', () => {
  it('waits for that node, while the cluster goes on', () => {
    const cluster = clusterOf(1, 2, options)
    cluster.crash('n2')
    expect(change(cluster, 'v2', { force: true })).toBeUndefined()
    cluster.propose('n1')
    expect(cluster.inspect('n1')).toMatchObject({ voters: ['n1'], commit: 2 })
    cluster.restart('n2')
    cluster.beat('n1')
    expect(used(cluster, 'n1', 'n2')).toEqual(['(1 2)', '(1 2)'])
    expect(cluster.replies.at(-1)?.result.type).toBe('changed')
  })

  it('waits for a former learner that got only a part of the log', () => {
    const cluster = clusterOf(1, 2, { ...options, config: { ...config, batchEntriesMax: 1 } })
    cluster.cut(({ message }) => 'entries' in message && message.entries[0]?.index === 2)
    for (const words of ['l2', 'r2']) change(cluster, words)
    change(cluster, 'v2', { force: true })
    for (let beat = 0; beat < 3; beat++) cluster.beat('n1')
    expect(cluster.inspect('n1')).toMatchObject({ voters: ['n1'], followers: [{ match: 1 }] })
  })

  it('waits for the entries that were committed while the newcomer caught up', () => {
    const limits = { batchEntriesMax: 1, inFlightMessagesMax: 1 }
    const cluster = clusterOf(1, 2, { ...options, config: { ...config, ...limits } })
    let lost = 1
    cluster.cut(({ message }) => 'entries' in message && message.entries[0]?.index === lost)
    change(cluster, 'v2', { force: true })
    for (let entry = 0; entry < 8; entry++) cluster.propose('n1')
    lost = 4
    for (let beat = 0; beat < 3; beat++) cluster.beat('n1')
    expect(cluster.inspect('n1')).toMatchObject({ voters: ['n1'], followers: [{ match: 3 }] })
    cluster.heal()
    for (let beat = 0; beat < 3; beat++) cluster.beat('n1')
    expect(used(cluster, 'n1', 'n2')).toEqual(['(1 2)', '(1 2)'])
  })

  it('dials the newcomer meanwhile', () => {
    const { node, raft } = clusterOf(1, 1, options).at('n1')
    raft.change({ steps: [{ type: 'add-voter', id: 'n2', address: 'db2:1' }], force: true })
    expect([...node.addresses]).toEqual([['n2', 'db2:1']])
  })

  it('gives way to the next change, and says so', () => {
    const cluster = clusterOf(1, 2, options)
    change(cluster, 'v7', { force: true })
    change(cluster, 'l2')
    expect(cluster.replies.map(({ result }) => result)).toMatchObject([
      { type: 'change-refused', code: 'change-under-way' },
      { type: 'changed', configuration: { voters: ['n1'], learners: ['n2'] } },
    ])
    expect(cluster.inspect('n1').followers.map(({ id }) => id)).toEqual(['n2'])
  })

  it('is cancelled by the removal of that node', () => {
    const cluster = clusterOf(1, 2, options)
    cluster.crash('n2')
    change(cluster, 'v2', { force: true })
    change(cluster, 'r2')
    expect(cluster.replies.map(({ result }) => result)).toMatchObject([
      { code: 'change-under-way' },
      { code: 'unknown-node' },
    ])
    cluster.restart('n2')
    cluster.beat('n1')
    expect(cluster.inspect('n1')).toMatchObject({ voters: ['n1'], followers: [] })
  })

  it('also waits if it removes the voter that made the newcomer needless', () => {
    const cluster = clusterOf(2, 3, options)
    cluster.isolate('n3')
    expect(change(cluster, 'v3')).toMatchObject({ type: 'changed' })
    expect(change(cluster, 'r2', { force: true })).toBeUndefined()
    expect(used(cluster, 'n1')).toEqual(['(1 2 3)'])
    cluster.heal()
    cluster.beat('n1')
    expect(used(cluster, 'n1', 'n3')).toEqual(['(1 3)', '(1 3)'])
  })
})

it('two changes get their own responses if one arrives in the turn that commits the other', () => {
  const cluster = clusterOf(3, 5, options)
  ask(cluster, 'n1', 'l4')
  cluster.deliverOnce()
  const { node } = cluster.at('n1')
  for (const { from, message } of cluster.onTheirWay) node.receive(from, message)
  node.receive('admin', {
    type: 'ChangeMembership',
    id: 0,
    change: { steps: steps('l5') },
  } as never)
  cluster.beat('n1')
  expect(cluster.replies.map(({ result }) => result)).toMatchObject([
    { configuration: { learners: ['n4'] } },
    { configuration: { learners: ['n4', 'n5'] } },
  ])
})
