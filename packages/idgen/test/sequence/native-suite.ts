import type { SqlStatements } from '@lockstep/drivers'
import { expect, test } from 'vitest'
import { NativeSequence } from '../../src/sequence/native-sequence.ts'
import { repeated } from '../uniqueness.ts'

/** The tests of native sequences, for every database that has them. */
export function nativeSequencesHold(database: () => SqlStatements): void {
  test('concurrent callers of a native sequence get every id once', async () => {
    await database().query('create sequence native_shared start with 5')
    const takers = Array.from(
      { length: 4 },
      () => new NativeSequence({ database: database(), name: 'native_shared' }),
    )
    const batches = await Promise.all(
      takers.flatMap((taker) => [taker.nextBatch(30), taker.nextBatch(1), taker.next()]),
    )
    const ids = batches.flat()
    expect(repeated(ids)).toEqual([])
    expect(ids).toHaveLength(4 * 32)
    expect(ids.toSorted((a, b) => (a < b ? -1 : 1))[0]).toBe(5n)
  })

  test('a native sequence that went back gives an error until it is mended', async () => {
    await database().query('create sequence native_back')
    const sequence = new NativeSequence({ database: database(), name: 'native_back' })
    expect(await sequence.nextBatch(5)).toEqual([1n, 2n, 3n, 4n, 5n])
    await database().query("select setval('native_back', 2)")
    for (let attempt = 0; attempt < 4; attempt++) {
      await expect(sequence.next()).rejects.toMatchObject({ code: 'store-behind' })
    }
    await database().query("select setval('native_back', 7)")
    expect(await sequence.next()).toBe(8n)
  })

  test('connections with ids of their own do not count as a sequence that went back', async () => {
    await database().query('create sequence native_cached cache 100')
    const sequence = new NativeSequence({ database: database(), name: 'native_cached' })
    const ids: bigint[] = []
    for (let round = 0; round < 5; round++) {
      const calls = Array.from({ length: 8 }, () => sequence.next())
      ids.push(...(await Promise.all(calls)))
    }
    expect(repeated(ids)).toEqual([])
  })

  test('a native sequence may count down', async () => {
    await database().query('create sequence native_down increment -1')
    const sequence = new NativeSequence({ database: database(), name: 'native_down' })
    expect([await sequence.next(), await sequence.next()]).toEqual([-1n, -2n])
  })

  test('a native sequence with capital letters is found by its quoted name', async () => {
    await database().query('create table "User" (id serial primary key)')
    const sequence = new NativeSequence({ database: database(), name: '"User_id_seq"' })
    expect(await sequence.next()).toBe(1n)
    const inSchema = new NativeSequence({ database: database(), name: 'public."User_id_seq"' })
    expect(await inSchema.next()).toBe(2n)
    const unquoted = new NativeSequence({ database: database(), name: 'public.User_id_seq' })
    await expect(unquoted.next()).rejects.toMatchObject({
      code: 'no-such-sequence',
      message: expect.stringContaining(`write it with quotes: '"public"."User_id_seq"'`),
    })
  })

  test('a native sequence at its end and a missing one give typed errors', async () => {
    await database().query('create sequence native_short start with 1 maxvalue 2')
    const short = new NativeSequence({ database: database(), name: 'native_short' })
    expect(await short.nextBatch(2)).toEqual([1n, 2n])
    await expect(short.next()).rejects.toMatchObject({ code: 'sequence-exhausted' })
    const none = new NativeSequence({ database: database(), name: 'native_none' })
    await expect(none.next()).rejects.toMatchObject({ code: 'no-such-sequence' })
  })
}
