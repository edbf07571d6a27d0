import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { countsIn, hasLevelledOff, sideBySide, warmUp } from '../src/peers/side-by-side.ts'

test('a warm-up goes on while the rate rises, and ends once it is level', async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 6, max: 30 }),
      fc.integer({ min: 10, max: 9999 }),
      (length, first) => {
        const rising = Array.from({ length }, (_, at) => first * 1.03 ** at)
        const level = Array.from({ length: 5 }, () => rising.at(-1))
        expect([rising, [...rising, ...level], level].map(hasLevelledOff)).toEqual([
          false,
          true,
          false,
        ])
      },
    ),
  )
})

test('a warm-up does not end while the system compiles, whatever its rate', async () => {
  const slicesOf = async (compilingSlices) => {
    let slices = 0
    const system = {
      pids: [],
      load: () => Promise.resolve({ count: (slices++, 0), failed: 0 }),
      compilerCpuUs: () => 1e9 * Math.min(slices, compilingSlices),
    }
    const isWarm = await warmUp(system, {}, { rounds: 1, sliceMs: 1, warmUpsMax: 20 })
    return [isWarm, slices]
  }
  expect([await slicesOf(0), await slicesOf(10), await slicesOf(99)]).toEqual([
    [true, 6],
    [true, 13],
    [false, 20],
  ])
})

test('the systems take turns to go first, and each keeps its own failures', async () => {
  const turns = []
  const system = (name, failed) => ({
    pids: [],
    load: async (work) => (turns.push(name + work.name), { count: 1, failed }),
  })
  const options = { rounds: 2, sliceMs: 1, warmUpsMax: 0 }
  const rows = await sideBySide(
    [system('a', 0), system('b', 2)],
    [{ name: '1' }, { name: '2' }],
    options,
  )
  expect(turns.join(' ')).toBe('a1 b1 a2 b2 b1 a1 b2 a2')
  expect(rows).toMatchObject([1, 2].map(() => ({ oursFailed: 0, peerFailed: 4 })))
})

test('an error of a load is not read as its counts', () => {
  expect(countsIn('12 3')).toEqual({ count: 12, failed: 3 })
  expect(() => countsIn('error 12 3')).toThrow('error 12 3')
})
