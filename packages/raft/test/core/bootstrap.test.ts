import { describe, expect, it } from 'vitest'
import type { RaftOptions } from '../../src/core/config.ts'
import { paper } from '../../src/core/rules.ts'
import { Cluster, Host } from '../../src/core/testing/index.ts'
import { change, clusterOf, config } from './membership/script.ts'

function alone(options: Partial<RaftOptions>): Host {
  return new Host('n1', ['n1'], { rules: paper, config: options })
}

/** n1 founded the cluster alone. It has grown to three voters, n1 has lost its disk, and n2 leads. */
function withWipedFounder(settings = config): Cluster {
  let draws = 0
  const cluster = clusterOf(1, 3, { config: settings, rules: paper, random: () => ++draws / 1000 })
  for (const words of ['l2', 'p2', 'l3', 'p3']) change(cluster, words)
  cluster.wipe('n1')
  cluster.isolate('n1')
  cluster.pass(1000)
  cluster.campaign('n2')
  return cluster
}

/** The old leader reaches n1, which asks for its members. A scripted cluster keeps responses to itself. */
function meet(cluster: Cluster, members: object = {}): void {
  cluster.heal()
  cluster.beat('n2')
  const reply = cluster.replies.at(-1)
  if (reply?.result.type !== 'members') throw new Error('n1 has not asked for the members')
  const configuration = { ...reply.result.configuration, ...members }
  cluster.at('n1').receive('n2', { ...reply, result: { ...reply.result, configuration } } as never)
}

function throws(act: () => void): boolean {
  try {
    act()
    return false
  } catch (error) {
    return (error as { code?: string }).code === 'second-cluster'
  }
}

describe('a node with an empty disk', () => {
  it('neither stands nor counts for a bootstrap if it is told so', () => {
    const host = alone({ bootstrap: false })
    host.fire('election')
    expect(host.raft.role).toBe('follower')
    const voter = new Host('n2', ['n1', 'n2'], {
      rules: paper,
      config: { bootstrap: false } as never,
    })
    const asked = { type: 'RequestVote', founding: 7 }
    voter.receive('n1', { ...asked, term: 1, lastIndex: 0, lastTerm: 0 } as never)
    voter.receive('n1', { ...asked, term: 2, lastIndex: 1, lastTerm: 1 } as never)
    expect(voter.sent('Vote').map(({ disk }) => disk)).toEqual(['blank', 'blank'])
  })

  it('bootstraps only after its delay, which a candidate with a log starts again', () => {
    const host = alone({ bootstrapDelayMs: 1000 })
    host.now = 900
    const asked = { type: 'RequestPreVote', term: 5, lastIndex: 9, lastTerm: 4, founding: 7 }
    host.receive('n2', asked)
    const roles = [1899, 1900].map((now) => {
      host.now = now
      host.fire('election')
      return host.raft.role
    })
    expect(roles).toEqual(['follower', 'leader'])
  })

  it('never bootstraps once a leader has reached it, also after a restart', () => {
    const cluster = withWipedFounder()
    cluster.isolate('n3')
    cluster.beat('n2')
    cluster.isolate('n1')
    cluster.restart('n1')
    cluster.campaign('n1')
    expect(cluster.inspect('n1')).toMatchObject({ role: 'follower', last: 0 })
  })
})

describe('a founder that has bootstrapped a second cluster', () => {
  const refusal = expect.objectContaining({ code: 'second-cluster' }) as Error

  it('ends when the old leader reaches it, and does not start again', () => {
    const cluster = withWipedFounder()
    cluster.campaign('n1')
    expect(cluster.inspect('n1').role).toBe('leader')
    expect(() => meet(cluster)).toThrow(refusal)
    expect(() => cluster.restart('n1')).toThrow(refusal)
  })

  it('ends when an old voter asks for its vote, which cannot be elected without it', () => {
    const cluster = withWipedFounder()
    cluster.campaign('n1')
    cluster.isolate('n2')
    cluster.pass(1000)
    expect(() => cluster.campaign('n3')).toThrow(refusal)
  })

  it('ends a node that was started to join, and voted for that bootstrap', () => {
    const host = new Host('n2', [], { rules: paper })
    const asked = { type: 'RequestVote', term: 1, lastIndex: 0, lastTerm: 0, founding: 7 }
    host.receive('n1', asked)
    const members = { voters: ['n1', 'n2'], outgoing: [], learners: [], addresses: [] }
    const command = { type: 'configure', configuration: { ...members, founding: 7 } }
    const entries = [{ type: 'entry', index: 1, term: 1, time: 0, command }]
    const append = { type: 'AppendEntries', term: 1, prevIndex: 0, prevTerm: 0, commit: 0 }
    const first = { ...append, entries, founding: 7 }
    host.receive('n1', first)
    const old = { type: 'RequestPreVote', term: 5, lastIndex: 9, lastTerm: 4, founding: 8 }
    expect(() => host.receive('n4', old)).toThrow(refusal)
  })

  it('ends although it has added the old voters as learners, and may no longer bootstrap', () => {
    const settings = { ...config }
    const cluster = withWipedFounder(settings)
    cluster.campaign('n1')
    change(cluster, 'l2 l3')
    Object.assign(settings, { bootstrap: false })
    cluster.restart('n1')
    expect(() => meet(cluster)).toThrow(refusal)
  })

  it.each([
    ['ends for a cluster that has demoted it', [], true],
    [
      'goes on if another cluster has only added its address',
      [{ id: 'n1', address: 'a:1' }],
      false,
    ],
  ])('%s', (_, addresses, ends) => {
    const cluster = withWipedFounder()
    cluster.campaign('n1')
    const meeting = () => meet(cluster, { voters: ['n2', 'n3'], learners: ['n1'], addresses })
    expect(throws(meeting)).toBe(ends)
  })

  it('does not end the nodes of the real cluster by adding them', () => {
    const cluster = withWipedFounder()
    cluster.campaign('n1')
    cluster.cut(({ to }) => to === 'n1')
    change(cluster, 'l2 l3')
    expect(cluster.inspect('n2')).toMatchObject({ role: 'leader' })
    expect(cluster.inspect('n3').refused).toHaveProperty('of another cluster')
  })
})
