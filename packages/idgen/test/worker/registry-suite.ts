import type { SqlStatements } from '@lockstep/drivers'
import { expect, test } from 'vitest'
import { oddNames, similarNames } from '../sql/names.ts'
import { SqlWorkerRegistry } from '../../src/worker/sql-worker-registry.ts'

/** The tests of a registry, for every database. */
export function registriesHold(database: () => SqlStatements): void {
  test('every node has its own id forever, until there are no more', async () => {
    const table = 'nodes_of_five'
    const open = (): SqlWorkerRegistry =>
      new SqlWorkerRegistry({ database: database(), table, workers: 5 })
    await open().create()
    const nodes = ['a', 'b', 'c', 'd', 'e']
    const given = await Promise.all(nodes.map((node) => open().register(node)))
    expect(new Set(given.map(({ workerId }) => workerId))).toEqual(new Set([0, 1, 2, 3, 4]))
    const again = await Promise.all(nodes.map((node) => open().register(node)))
    expect(again.map(({ workerId }) => workerId)).toEqual(given.map(({ workerId }) => workerId))
    await expect(open().register('f')).rejects.toMatchObject({ code: 'exhausted' })
  })

  test('nodes that register at the same moment get different ids', async () => {
    const registry = new SqlWorkerRegistry({ database: database(), table: 'nodes_at_once' })
    await registry.create()
    const nodes = Array.from({ length: 100 }, (_, k) => `node ${k}`)
    const given = await Promise.all(nodes.map((node) => registry.register(node)))
    const numbers = given.map(({ workerId }) => workerId)
    expect(numbers.toSorted((a, b) => a - b)).toEqual(nodes.map((_, k) => k))
  })

  test('names that only a byte tells apart have different ids', async () => {
    const registry = new SqlWorkerRegistry({ database: database(), table: 'nodes_alike' })
    await registry.create()
    const ids: number[] = []
    for (const node of similarNames) ids.push((await registry.register(node)).workerId)
    expect(new Set(ids).size).toBe(similarNames.length)
  })

  test.for(oddNames)('a node cannot be called %j', async (node) => {
    const registry = new SqlWorkerRegistry({ database: database() })
    await expect(registry.register(node)).rejects.toMatchObject({ code: 'invalid-option' })
  })

  test('all nodes share their layouts, which take no worker id', async () => {
    const registry = new SqlWorkerRegistry({ database: database(), table: 'nodes_laid_out' })
    await registry.create()
    const { mark } = await registry.register('a')
    await Promise.all(['1_1', '2_2', '1_1'].map((layout) => mark.layouts!.add(layout)))
    const other = await registry.register('1_1')
    expect([other.workerId, (await other.mark.layouts!.list()).toSorted()]).toEqual([
      1,
      ['1_1', '2_2'],
    ])
  })

  test('each node has its own mark', async () => {
    const registry = new SqlWorkerRegistry({ database: database() })
    await registry.create()
    const { mark } = await registry.register('marked')
    expect(await mark.load()).toBeUndefined()
    await mark.save(1_764_000_000_000.5)
    expect(await (await registry.register('marked')).mark.load()).toBe(1_764_000_000_001)
    expect(await (await registry.register('other')).mark.load()).toBeUndefined()
  })
}
