import type { SqlStatements } from '@lockstep/drivers'
import { expect, test } from 'vitest'
import { LeafSegments } from '../../src/segment/leaf-segments.ts'
import { SegmentIds } from '../../src/segment/segment-ids.ts'
import { SqlSegmentStore } from '../../src/segment/sql-segment-store.ts'
import { oddNames, similarNames } from '../sql/names.ts'
import { repeated } from '../uniqueness.ts'

/** The tests of segments, for every database. */
export function segmentsHold(database: () => SqlStatements): void {
  test('several processes with one tag get every id once', async () => {
    await new SqlSegmentStore({ database: database() }).create('shared', { step: 7 })
    const given = await Promise.all(
      Array.from({ length: 4 }, async () => {
        const store = new SqlSegmentStore({ database: database() })
        const ids = new SegmentIds({ tag: 'shared', store })
        return Promise.all([ids.nextBatch(50), ids.next(), ids.nextBatch(3)])
      }),
    )
    const all = given.flat(2)
    expect(repeated(all)).toEqual([])
    expect(all).toHaveLength(4 * 54)
  })

  test('a load is one statement, and notices a changed step', async () => {
    await new SqlSegmentStore({ database: database() }).create('changed', {
      step: 10,
      description: 'a test',
    })
    const said: string[] = []
    const store = new SqlSegmentStore({
      database: {
        dialect: database().dialect,
        query: (sql, values) => {
          said.push(
            sql
              .replace(/^\/\*.*?\*\//, '')
              .trim()
              .split(' ')[0] as string,
          )
          return database().query(sql, values)
        },
      },
    })
    await store.tags()
    said.length = 0
    expect(await store.load('changed')).toEqual({ first: 1n, end: 11n, step: 10 })
    expect(await store.load('changed', 100)).toEqual({ first: 11n, end: 111n, step: 10 })
    expect(said).toEqual(['update', 'update'])
    await database().query("update leaf_alloc set step = 5 where biz_tag = 'changed'")
    expect(await store.load('changed')).toEqual({ first: 111n, end: 116n, step: 5 })
  })

  test('a tag that went back or was made again gives an error until it is mended', async () => {
    const tag = 'back'
    await new SqlSegmentStore({ database: database() }).create(tag, { step: 10 })
    const store = new SqlSegmentStore({ database: database() })
    const behind = { code: 'store-behind', message: expect.stringContaining('ids up to 20') }
    await Promise.all([store.load(tag), store.load(tag)])
    await database().query(`update leaf_alloc set max_id = 11 where biz_tag = '${tag}'`)
    await expect(store.load(tag)).rejects.toMatchObject(behind)
    await database().query(`delete from leaf_alloc where biz_tag = '${tag}'`)
    await expect(store.load(tag)).rejects.toMatchObject({ code: 'no-such-sequence' })
    await new SqlSegmentStore({ database: database() }).create(tag, { step: 10 })
    await expect(store.load(tag)).rejects.toMatchObject(behind)
    await expect(store.load(tag)).rejects.toMatchObject(behind)
    await database().query(`delete from leaf_alloc where biz_tag = '${tag}'`)
    await new SqlSegmentStore({ database: database() }).create(tag, { step: 10, start: 21n })
    expect(await store.load(tag)).toEqual({ first: 21n, end: 31n, step: 10 })
  })

  test('names that only a byte tells apart are different tags, and odd ones are refused', async () => {
    for (const tag of similarNames) {
      await new SqlSegmentStore({ database: database() }).create(tag, { step: 10 })
      const store = new SqlSegmentStore({ database: database() })
      expect(await store.load(tag, 1)).toEqual({ first: 1n, end: 2n, step: 10 })
    }
    for (const tag of oddNames) {
      const creating = new SqlSegmentStore({ database: database() }).create(tag, { step: 10 })
      await expect(creating).rejects.toMatchObject({ code: 'invalid-option' })
    }
    const description = 'x'.repeat(257)
    const creating = new SqlSegmentStore({ database: database() }).create('long', {
      step: 1,
      description,
    })
    await expect(creating).rejects.toMatchObject({ code: 'invalid-option' })
  })

  test('ids go up to 2^63 - 1 and no further', async () => {
    await new SqlSegmentStore({ database: database() }).create('full', { step: 10 })
    const almost = 2n ** 63n - 12n
    await database().query(`update leaf_alloc set max_id = ${almost} where biz_tag = 'full'`)
    const store = new SqlSegmentStore({ database: database() })
    expect(await store.load('full')).toEqual({ first: almost, end: almost + 10n, step: 10 })
    await expect(store.load('full')).rejects.toMatchObject({ code: 'sequence-exhausted' })
  })

  test('tags are created once and listed, and the error for a missing tag names it', async () => {
    await new SqlSegmentStore({ database: database() }).create('tag', { step: 3 })
    await new SqlSegmentStore({ database: database() }).create('tag', { step: 4 })
    const store = new SqlSegmentStore({ database: database() })
    const leaf = await LeafSegments.open({ store })
    expect(await leaf.tag('tag').nextBatch(4)).toEqual([1n, 2n, 3n, 4n])
    leaf.close()
    expect((await store.tags()).get('tag')).toBe(3)
    await expect(store.load('nobody')).rejects.toMatchObject({ code: 'no-such-sequence' })
    const elsewhere = new SqlSegmentStore({ database: database(), table: 'no_such_table' })
    await expect(elsewhere.tags()).rejects.toMatchObject({ code: 'no-such-sequence' })
  })
}
