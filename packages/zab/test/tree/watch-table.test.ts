import { expect, test } from 'vitest'
import { noZxid } from '../../src/core/zxid.ts'
import { WatchTable } from '../../src/tree/watch-table.ts'

test("an event is matched against its ancestors' recursive watches only", () => {
  const table = new WatchTable<number>()
  for (let owner = 0; owner < 1000; owner++) table.add(owner, { kind: 'children', path: '/a' })
  for (const owner of [1, 2, 3]) table.add(owner, { kind: 'recursive', path: '/a' })
  table.remove(1, { kind: 'children', path: '/a' })
  table.remove(2, { kind: 'recursive', path: '/a' })
  let reads = 0
  const recipients = table.fire({
    type: 'data-changed',
    zxid: noZxid,
    get path() {
      reads++
      return '/a/b'
    },
  })
  expect([...recipients]).toEqual([1, 3])
  expect(reads).toBeLessThan(20)
})

test('a retired owner gets no events, and new watches free its memory', () => {
  const table = new WatchTable<number>()
  for (let owner = 0; owner < 5; owner++) {
    table.retire(owner - 1)
    expect(table.fire({ type: 'created', zxid: noZxid, path: `/${owner - 1}/0` }).size).toBe(0)
    for (let at = 0; at < 10; at++) table.add(owner, { kind: 'recursive', path: `/${owner}/${at}` })
    expect([table.owners, table.paths.size]).toEqual([1, 10])
  }
})
