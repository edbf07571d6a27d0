import { describe, expect, it } from 'vitest'
import { Channel } from '../../src/core/channel.ts'
import { zabDefaults } from '../../src/core/config.ts'
import { Feed } from '../../src/core/feed.ts'
import { start } from '../../src/core/history.ts'
import type { ChannelMessage } from '../../src/core/messages.ts'
import { epochOf, historyOf } from './histories.ts'

/** A leader of epoch 2 with a history of epoch 1, and what one follower gets. */
function feeding(isVoter: boolean, limits: { batchBytesMax?: number; inFlightMax?: number } = {}) {
  const sent: ChannelMessage[] = []
  const config = { ...zabDefaults, ...limits }
  const world = {
    send: (_: string, message: ChannelMessage) => void sent.push(message),
    elapsed: () => 0,
  }
  const channel = new Channel(world, config, 'n2', { own: 1, theirs: 2 })
  const follower = { isVoter, target: 3 }
  const none = () => ({ at: start, parts: [] })
  const feed = new Feed(channel, config, follower, { way: 'diff', after: start }, none)
  const history = historyOf(epochOf(1, 3))
  const pump = (committed: number | undefined, isInEpoch: boolean): readonly string[] => {
    const from = sent.length
    feed.pump(history, { epoch: 2, committed }, isInEpoch ? 3 : undefined)
    return sent
      .slice(from)
      .map((one) => ('txns' in one ? `${one.type} ${one.txns.length}` : one.type))
  }
  const confirm = (): void => {
    const link = { from: 2, to: 1, number: 0, received: sent.length }
    channel.receive({ type: 'Ping', link })
  }
  return { sent, history, pump, confirm }
}

describe('a follower gets from its leader', () => {
  it('the history, then the order to enter the epoch, then commits and proposals', () => {
    const { sent, history, pump } = feeding(true)
    expect(pump(undefined, false)).toEqual(['Proposal 3', 'NewLeader'])
    expect(sent[0]).toMatchObject({ type: 'Diff', after: { epoch: 0, counter: 0 } })
    expect(pump(3, false)).toEqual([])
    expect(pump(3, true)).toEqual(['UpToDate'])
    for (const txn of epochOf(2, 2)) history.append(txn)
    expect(pump(3, true)).toEqual(['Proposal 2'])
    expect(pump(5, true)).toEqual(['Commit'])
  })

  it('only what is committed, if it is an observer', () => {
    const { history, pump } = feeding(false)
    pump(undefined, false)
    expect(pump(3, true)).toEqual(['UpToDate'])
    for (const txn of epochOf(2, 2)) history.append(txn)
    expect(pump(3, true)).toEqual([])
    expect(pump(4, true)).toEqual(['Inform 1'])
  })

  it('commits too, while it is so late that proposals fill its channel', () => {
    const { history, pump, confirm } = feeding(true, { batchBytesMax: 1, inFlightMax: 5 })
    pump(undefined, false)
    for (const txn of epochOf(2, 20)) history.append(txn)
    for (const told of ['UpToDate', 'Commit']) {
      confirm()
      expect(pump(23, true)).toEqual([told, ...Array.from({ length: 4 }, () => 'Proposal 1')])
    }
  })

  it('large operations in packets of their own', () => {
    expect(feeding(true, { batchBytesMax: 80 }).pump(undefined, false)).toEqual([
      'Proposal 2',
      'Proposal 1',
      'NewLeader',
    ])
    expect(feeding(true, { batchBytesMax: 1 }).pump(undefined, false)).toHaveLength(4)
  })

  it('no more packets than may be on their way', () => {
    const { pump, confirm } = feeding(true, { batchBytesMax: 1, inFlightMax: 2 })
    expect(pump(undefined, false)).toEqual(['Proposal 1'])
    expect(pump(undefined, false)).toEqual([])
    confirm()
    expect(pump(undefined, false)).toEqual(['Proposal 1', 'Proposal 1'])
    confirm()
    expect(pump(undefined, false)).toEqual(['NewLeader'])
  })
})

it('a follower that needs what the history has lost must begin anew', () => {
  const { history, pump } = feeding(true)
  history.forgetUpTo(2)
  expect(pump(undefined, false)).toEqual([])
})
