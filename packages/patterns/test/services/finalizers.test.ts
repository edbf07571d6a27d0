/** These wait for finalizers, which need a process that no other test file has used. */
import { setImmediate } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { describe, expect, test } from 'vitest'
import { EventBus } from '../../src/behavioral/observer.ts'
import { InternPool } from '../../src/structural/flyweight.ts'

interface Events {
  a: number
}

/**
 * Subscribes many views and drops all but one. Returns how many still listen after garbage
 * collection.
 */
async function stillHear(
  subscribe: (bus: EventBus<Events>, view: View) => void,
  collectionsMax = 50,
): Promise<number> {
  setFlagsFromString('--expose-gc')
  const collect = runInNewContext('gc') as () => void
  const bus = new EventBus<Events>()
  const kept: View = { shown: 0 }
  subscribe(bus, kept)
  for (let count = 0; count < 500; count += 1) subscribe(bus, { shown: 0 })
  for (let attempt = 0; attempt < collectionsMax && bus.listenerCount('a') > 1; attempt += 1) {
    await setImmediate()
    collect()
  }
  bus.emit('a', 7)
  expect(kept.shown).toBe(7)
  return bus.listenerCount('a')
}

interface View {
  shown: number
}

describe('a weak subscription', () => {
  test('ends after the last reference to its target is gone, and not before', async () => {
    const weakly = (bus: EventBus<Events>, view: View): void => {
      bus.onWeak('a', view, (alive, payload) => {
        alive.shown = payload
      })
    }
    expect(await stillHear(weakly)).toBe(1)
  })

  test('a strong subscription is noticed: it keeps every target', async () => {
    const strongly = (bus: EventBus<Events>, view: View): void => {
      bus.on('a', (payload) => {
        view.shown = payload
      })
    }
    expect(await stillHear(strongly, 3)).toBe(501)
  })
})

test('unused objects are forgotten, and used ones stay', async () => {
  setFlagsFromString('--expose-gc')
  const collect = runInNewContext('gc') as () => void
  const pool = new InternPool(
    ({ font, letter }: { font: string; letter: string }) => `${font}/${letter}`,
  )
  const held = pool.intern({ font: 'kept', letter: 'x' })
  for (let at = 0; at < 5000; at++) pool.intern({ font: 'dropped', letter: String(at) })
  for (let turn = 0; turn < 50 && pool.size > 1; turn++) {
    await setImmediate()
    collect()
  }
  expect(pool.size).toBe(1)
  expect(pool.intern({ font: 'kept', letter: 'x' })).toBe(held)
})
