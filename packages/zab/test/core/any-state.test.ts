import { describe, expect, it } from 'vitest'
import type { Channel } from '../../src/core/channel.ts'
import { zabDefaults } from '../../src/core/config.ts'
import { Feed } from '../../src/core/feed.ts'
import { Following } from '../../src/core/following.ts'
import { History } from '../../src/core/history.ts'
import { adaptMachine } from '../../src/core/machine-adapter.ts'
import type { Packet } from '../../src/core/messages.ts'
import { Replica } from '../../src/core/replica.ts'
import { zab } from '../../src/core/rules.ts'
import { sizeOf } from '../../src/core/size.ts'
import { type SavedSnapshot, Storage } from '../../src/core/storage.ts'
import { isFromServer } from '../../src/core/validate.ts'

const half = '😀'.slice(0, 1)
const at = { index: 1, zxid: { epoch: 1, counter: 1 } }

function replicaOf(state: unknown) {
  const machine = {
    apply() {},
    query: () => state,
    save: () => state,
    restore: (to: unknown) => void (state = to),
  }
  return new Replica(adaptMachine(machine), zabDefaults)
}

/** The packets of a snapshot for a follower. */
function sent(state: unknown): readonly Packet[] {
  const packets: Packet[] = []
  const channel = {
    hasRoom: true,
    send: (packet: Packet) => packets.push(packet),
  } as unknown as Channel
  const stateToSend = () => ({ ...replicaOf(state).stateToSend, at })
  const feed = new Feed(
    channel,
    zabDefaults,
    { isVoter: true, target: 2 },
    { way: 'snap' },
    stateToSend,
  )
  feed.pump(new History(), { epoch: 1, committed: undefined }, undefined)
  return packets
}

describe('the state of a machine of four methods', () => {
  it.each([
    ['small', { a: 1 }],
    ['larger than a message', ['x'.repeat(4_000_000), 'y']],
    ['half of a surrogate pair', [half]],
    ['120 levels deep', JSON.parse(`${'['.repeat(120)}${']'.repeat(120)}`)],
    ['nothing', undefined],
  ])('reaches a follower and its disk if it is %s', (name, state) => {
    const [replica, restarted] = [replicaOf('empty'), replicaOf('empty')]
    const saveSnapshot = (saved: SavedSnapshot) => restarted.restore(saved)
    const storage = new Storage({ append: () => 0, saveSnapshot, compact() {} }, ['n1'])
    storage.acceptEpoch(1, 1)
    const parts = {
      context: { mark() {} },
      config: { ...zabDefaults, voters: [] },
      rules: zab,
      storage,
      replica,
    }
    const follower = new Following(parts, { send() {} }, false)
    for (const packet of sent(state)) {
      expect(isFromServer({ ...packet, link: { from: 1, to: 1, number: 1, received: 0 } })).toBe(
        true,
      )
      expect(sizeOf(packet)).toBeLessThan(2 ** 20)
      // Servers of earlier releases refuse this field.
      expect('isText' in packet).toBe(name !== 'small')
      follower.receive(packet)
    }
    expect([replica.query(null), restarted.query(null)]).toEqual([state, state])
  })

  it('is stored as text if the disk would change it', () => {
    expect(replicaOf([half]).stateToStore.isText).toBe(true)
    expect(replicaOf(['whole']).stateToStore.parts).toEqual([['whole']])
  })

  it('ends its leader with the remedy if it cannot be sent', () => {
    expect(() => sent({ byName: new Map() })).toThrow(/a Map at 'byName'. Let save/)
  })
})
