import { fc, test } from '@fast-check/vitest'
import { describe, expect } from 'vitest'
import { Faults } from '../src/faults/faults.ts'
import { runTo, toyWorld } from './toy-world.ts'

describe('a fault that aims at a brief role', () => {
  /** When n1 is paused by a fault at 10 ms, if it has the role from `fromMs` on. */
  function pausedAt(fromMs: number, healMs: number, briefRoles = ['writer']) {
    const { world } = toyWorld(2)
    const roleOf = () => (world.now >= fromMs * 1000 ? 'n1' : undefined)
    const faults = new Faults(world, { briefRoles, roleOf })
    faults.plan([{ do: 'pause', node: '@writer', at: 10 }])
    world.at(healMs * 1000, () => faults.heal())
    runTo(world, 2_000)
    const pause = [...world.trace.events()].find(({ kind }) => kind === 'pause')
    return { atMs: pause && pause.at / 1000, skipped: faults.skipped.get('pause') ?? 0 }
  }

  test.prop([fc.nat(700), fc.integer({ min: 11, max: 700 })])(
    'waits half a second for a holder, and never beyond the heal',
    (fromMs, healMs) => {
      const dueMs = Math.max(10, fromMs)
      const hits = dueMs <= 510 && dueMs < healMs
      expect(pausedAt(fromMs, healMs)).toEqual(
        hits ? { atMs: dueMs, skipped: 0 } : { atMs: undefined, skipped: 1 },
      )
    },
  )

  test('does not wait for any other role', () => {
    expect(pausedAt(20, 700, [])).toEqual({ atMs: undefined, skipped: 1 })
  })
})
