import { DatabaseSync } from 'node:sqlite'
import { expect, expectTypeOf, onTestFinished, test } from 'vitest'
import * as idgen from '../src/index.ts'
import * as lab from '../src/lab.ts'

function database(): idgen.SqlDatabase {
  const client = new DatabaseSync(':memory:')
  onTestFinished(() => client.close())
  return idgen.sqliteDatabase(client)
}

test('createSequence makes a sequence of that shape', async () => {
  const options = { database: database(), name: 'orders', table: 'mine' }
  await idgen.createSequence(options, { start: 7n })
  expect(await new idgen.DatabaseSequence(options).next()).toBe(7n)
})

test('createSegments makes a tag with that step', async () => {
  const options = { database: database(), table: 'mine' }
  await idgen.createSegments(options, 'orders', { step: 5 })
  expect([...(await new idgen.SqlSegmentStore(options).tags())]).toEqual([['orders', 5]])
})

test.each([{}, { try: {} }])(
  'worker leases take a client that answers with outcomes: %j',
  async (more) => {
    const asked = new Error('the client was asked')
    const fail = (): Promise<never> => Promise.reject(asked)
    const raft = { ...more, grant: fail, revoke: fail, keepAlive: fail, range: fail, txn: fail }
    await expect(new idgen.RaftWorkerLeases({ raft }).lend()).rejects.toBe(asked)
  },
)

test('the flaws, the experiments and the types are those of today', () => {
  const { leaseFlaws, segmentFlaws, snowflakeFlaws } = idgen
  expect({ ...lab }).toMatchObject({ leaseFlaws, segmentFlaws, snowflakeFlaws })
  expect(lab.experiments).toBe(lab.idLab.experiments)
  expectTypeOf<idgen.Clock>().toEqualTypeOf<idgen.InterruptibleClock>()
  expectTypeOf<idgen.RaftTold<number>>().toEqualTypeOf<idgen.RaftAnswer<number>>()
  expectTypeOf<idgen.Standing>().toEqualTypeOf<lab.ClockPosition>()
})
