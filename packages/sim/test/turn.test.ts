import { setMaxListeners } from 'node:events'
import { platformTurn } from '@lockstep/sim'
import { describe, expect, test } from 'vitest'

/** Settles a promise only after a chain of that many others. */
async function after(links: number, note: () => void): Promise<void> {
  for (let link = 0; link < links; link++) await Promise.resolve()
  note()
}

/** Node runs no microtasks between two listeners. Unlike a browser, it also warns of many. */
class NodeChannel extends MessageChannel {
  constructor() {
    super()
    setMaxListeners(0, this.port1)
  }
}

describe('one turn', () => {
  test.for([
    ['setImmediate', { setImmediate }],
    ['a message channel', { MessageChannel: NodeChannel }],
  ] as const)('by %s lets every settled promise run its course', async ([, platform]) => {
    const turn = platformTurn(platform)
    for (const links of [1, 10, 1000]) {
      let done = false
      void after(links, () => {
        done = true
      })
      await turn()
      expect(done).toBe(true)
    }
  })

  test('without either is refused', () => {
    expect(() => platformTurn({})).toThrow('neither')
  })
})

test('where microtasks run between the listeners of an event, turns share a message', async () => {
  let messages = 0
  /** A browser's channel. Each listener gets an immediate, after which Node also runs the microtasks. */
  class Channel {
    listeners: (() => void)[] = []
    port1 = {
      onmessage: () => {},
      addEventListener: (_, listener) => this.listeners.push(listener),
    }
    port2 = {
      postMessage: () => {
        messages++
        for (const listener of [...this.listeners, this.port1.onmessage]) setImmediate(listener)
      },
    }
  }
  const turn = platformTurn({ MessageChannel: Channel })
  let done = 0
  for (let turns = 1; turns <= 640; turns++) {
    void after(20, () => done++)
    await turn()
    expect(done).toBe(turns)
  }
  expect(messages).toBe(10)
})
