import type { SqlStatements } from '@lockstep/drivers'
import { expect, test } from 'vitest'
import { SqlRedisFloor } from '../../src/redis/redis-floor.ts'
import { oddNames, similarNames } from '../sql/names.ts'

/** The tests of a floor, for every database. */
export function floorsHold(database: () => SqlStatements): void {
  test('a floor rises, and only for the current era', async () => {
    const floor = new SqlRedisFloor({ database: database() })
    await floor.create()
    const high = 20_261_124_0000000100n
    expect(await floor.begin('rising')).toEqual({ era: 1, bound: 0n })
    expect(await floor.raise('rising', 1, high)).toBe(true)
    expect(await floor.raise('rising', 1, high - 1n)).toBe(true)
    expect(await floor.begin('rising')).toEqual({ era: 2, bound: high })
    expect(await floor.raise('rising', 1, high + 1n)).toBe(false)
    expect(await floor.raise('rising', 1, high - 1n)).toBe(false)
    expect(await floor.raise('rising', 2, high + 1n)).toBe(true)
    expect(await floor.raise('nobody', 1, 1n)).toBe(false)
  })

  test('eras that begin at the same time are different', async () => {
    const floors = Array.from({ length: 4 }, () => new SqlRedisFloor({ database: database() }))
    const eras = await Promise.all(floors.map((floor) => floor.begin('contended')))
    expect(new Set(eras.map(({ era }) => era))).toEqual(new Set([1, 2, 3, 4]))
  })

  test('every name has its own floor, and odd names are refused', async () => {
    const floor = new SqlRedisFloor({ database: database() })
    for (const name of similarNames) expect((await floor.begin(name)).era).toBe(1)
    for (const name of oddNames) {
      await expect(floor.begin(name)).rejects.toMatchObject({ code: 'invalid-option' })
      await expect(floor.raise(name, 1, 1n)).rejects.toMatchObject({ code: 'invalid-option' })
    }
  })

  test('the error for a missing table says how to create it', async () => {
    const floor = new SqlRedisFloor({ database: database(), table: 'no_such_floors' })
    await expect(floor.begin('x')).rejects.toMatchObject({
      code: 'unavailable',
      message: expect.stringContaining('create the table with create()'),
    })
  })
}
