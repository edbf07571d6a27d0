import { DatabaseSync } from 'node:sqlite'
import { sqlDriver } from '@lockstep/drivers'
import { type Library, libraryCases, type LibrarySetup } from '@lockstep/process/testing'
import { describe, expect, test } from 'vitest'
import {
  DatabaseSequence,
  LeafSegments,
  LeasedSnowflake,
  LeasedWorker,
  NativeSequence,
  RedisCounter,
  RedisSequence,
  SegmentIds,
  Snowflake,
  SqlRedisFloor,
  SqlSegmentStore,
  SqlWorkerLeases,
  Ulid,
  UuidV4,
  UuidV7,
} from '../../src/index.ts'
import { SimRedis } from '../redis/sim-redis.ts'

/** SQLite in memory, behind a switch that makes every statement fail. */
function sqlite() {
  const client = new DatabaseSync(':memory:')
  let failures: number | undefined
  const query = async (sql, values) => {
    if (failures === undefined) return sqlDriver(client).query(sql, values)
    failures++
    throw new Error('the database is down')
  }
  const outage = async () => {
    failures = 0
    return () => failures
  }
  return { database: { dialect: 'sqlite', query }, outage, end: () => client.close() }
}

async function leasesIn(database, options = {}) {
  const leases = new SqlWorkerLeases({ database, ...options })
  await leases.create()
  return leases
}

async function segmentsIn(database) {
  const store = new SqlSegmentStore({ database })
  await store.create('orders', { step: 100 })
  return store
}

/** A generator of ids. `make` gets the options that the case has chosen, and a database. */
function generator(numbers: readonly string[], make, isObserved = true): Library {
  return {
    numbers,
    isObserved,
    hasEvents: true,
    async open({ clock, options, observe }: LibrarySetup) {
      const { database, outage, end } = sqlite()
      const observer = { issued: observe, loaded: observe, leased: observe, waited: observe }
      const made = await make({ clock, observer, ...options }, database)
      const ids = made instanceof LeafSegments ? made.tag('orders') : made
      const operate = async () => (made instanceof LeasedWorker ? made.mark.load() : ids.next())
      return { ...('close' in made && { closable: made }), operate, outage, end }
    },
  }
}

function counterAt() {
  let last = 0
  return () => String(last++)
}

const waits = ['smallStepMs', 'waitMaxMs', 'randomStartMax', 'markAheadMs']
const fewer = 5_000

const libraries: readonly [name: string, library: Library, operations?: number][] = [
  ['UuidV4', generator([], (options) => new UuidV4(options))],
  ['UuidV7', generator([], (options) => new UuidV7(options))],
  ['Ulid', generator([], (options) => new Ulid(options))],
  [
    'Snowflake',
    generator(waits, async (options, database) => {
      const { mark } = await (await leasesIn(database)).lend()
      return Snowflake.open({ worker: 1, mark, ...options })
    }),
  ],
  [
    'LeasedSnowflake',
    generator([...waits, 'leaseMs', 'workers'], async (options, database) =>
      LeasedSnowflake.open({ leases: await leasesIn(database, options), ...options }),
    ),
    fewer,
  ],
  [
    'LeasedWorker',
    generator(
      ['waitMaxMs'],
      async (options, database) =>
        LeasedWorker.open({ leases: await leasesIn(database), ...options }),
      false,
    ),
    fewer,
  ],
  [
    'SegmentIds',
    generator(
      ['loadTimeoutMs'],
      async (options, database) =>
        new SegmentIds({ store: await segmentsIn(database), tag: 'orders', ...options }),
    ),
  ],
  [
    'LeafSegments',
    generator(['loadTimeoutMs', 'refreshEveryMs'], async (options, database) =>
      LeafSegments.open({ store: await segmentsIn(database), ...options }),
    ),
    fewer,
  ],
  [
    'DatabaseSequence',
    generator([], async (options, database) => {
      const sequence = new DatabaseSequence({ database, name: 'orders', ...options })
      await sequence.create()
      return sequence
    }),
    fewer,
  ],
  [
    'NativeSequence',
    generator([], (options) => {
      const next = counterAt()
      const query = async () => ({ rows: [{ value: next() }], insertId: '', changed: 0 })
      return new NativeSequence({
        database: { dialect: 'postgres', query },
        name: 'orders',
        ...options,
      })
    }),
    fewer,
  ],
  [
    'RedisCounter',
    generator([], (options) => {
      const next = counterAt()
      return new RedisCounter({ redis: { eval: async () => [next()] }, key: 'orders', ...options })
    }),
    fewer,
  ],
  [
    'RedisSequence',
    generator(['ahead', 'keepForMs'], async (options, database) => {
      const floor = new SqlRedisFloor({ database })
      await floor.create()
      return new RedisSequence({ redis: new SimRedis(), floor, name: 'orders', ...options })
    }),
    fewer,
  ],
]

describe.each(libraries)('%s', (_name, library, operations) => {
  test.each(libraryCases(library, operations))('$name', ({ run }) => run())
})

test('a second close of a Snowflake leaves the mark of its successor alone', async () => {
  const saved: number[] = []
  const mark = { load: async () => undefined, save: async (markMs) => void saved.push(markMs) }
  const ids = await Snowflake.open({ worker: 1, mark })
  await ids.close()
  saved.length = 0
  await ids[Symbol.asyncDispose]()
  expect(saved).toEqual([])
  expect(() => ids.nextSync()).toThrow(
    expect.objectContaining({ code: 'unavailable', kind: 'closed', maybeApplied: false }),
  )
})
