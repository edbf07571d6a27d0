import { Transactions } from '@lockstep/framework/transactions'
import { Pool } from 'pg'
import postgres from 'postgres'
import { expect, onTestFinished, test } from 'vitest'
import { Coordinator, Outbox, PostgresResource, type Resource } from '../../src/index.ts'
import { controlIn } from '../../src/orm/control.ts'
import { postgresOrmPool } from '../../src/orm/index.ts'
import { GlobalTransactionManager } from '../../src/transaction-manager.ts'
import { MemoryLog, MemoryResource } from '../memory-resource.ts'

test.each([
  ['BEGIN;', 'begin'],
  ["/* app='shop' */ start  transaction -- of a tracer", 'begin'],
  ['begin isolation level serializable', 'begin-with-mode'],
  ['START TRANSACTION READ ONLY', 'begin-with-mode'],
  ['SET SESSION TRANSACTION ISOLATION LEVEL SERIALIZABLE;', 'set-default-mode'],
  ['SET TRANSACTION READ ONLY', 'set-mode'],
  ['commit work', 'commit'],
  ['ROLLBACK', 'rollback'],
  ['ROLLBACK TO SAVEPOINT "a-sp-1";', 'rollback-to'],
  ['release savepoint a', 'savepoint'],
  ['begin not atomic select 1; end', undefined],
  ['savepoint a; delete from item', undefined],
  ["commit prepared 'a'", undefined],
  ["select 'commit'", undefined],
  ['set constraints all deferred', undefined],
])('%s is %s', (sql, control) => {
  expect(controlIn(sql, 'postgres')).toBe(control)
})

/** A pool that notes where each statement has run. */
async function opened() {
  const places: string[] = []
  const memory = new MemoryResource()
  const db: Resource = {
    begin: async (options) => ({
      ...(await memory.begin(options)),
      session: { query: async () => places.push(`in ${options.id.split('/')[3]}`) },
    }),
    prepared: (prefix) => memory.prepared(prefix),
    finish: (key, decision) => memory.finish(key, decision),
    endOf: (key) => memory.endOf(key),
  }
  const real = Object.assign(new Pool(), { query: async () => places.push('outside') })
  const pool = postgresOrmPool(real, 'db')
  const coordinator = await Coordinator.open({
    name: 'shop',
    resources: { db },
    log: new MemoryLog(),
  })
  onTestFinished(() => coordinator.close())
  return { places, pool, coordinator }
}

test('a lazy query builder that the work returns runs in the transaction', async () => {
  const { places, pool, coordinator } = await opened()
  // oxlint-disable-next-line unicorn/no-thenable -- as the builders of Knex and Drizzle
  const builder = { then: (resolve: () => void) => pool.query('select').then(resolve) }
  await coordinator.run(() => builder as Promise<void>)
  expect(places).toEqual(['in 1'])
})

test("the pool follows the framework's propagation", async () => {
  const { places, pool, coordinator } = await opened()
  const transactions = new Transactions(new GlobalTransactionManager(coordinator))
  const query = () => pool.query('select')
  await transactions.run(async () => {
    transactions.afterCommit(query)
    await transactions.run(query)
    await transactions.run(query, { propagation: 'requires-new' })
    await transactions.run(query, { propagation: 'not-supported' })
    await query()
  })
  expect(places).toEqual(['in 1', 'in 2', 'outside', 'in 1', 'outside'])
})

test('Prisma, postgres.js and a mix-up of the pools are refused with the reason', async () => {
  const { pool } = await opened()
  // Prisma's adapter does this with whatever is no instance of `Pool`.
  expect(pool).not.toBeInstanceOf(Pool)
  expect(() => new Pool(pool as never)).toThrow('Prisma is not supported')
  expect(() => postgresOrmPool(postgres('postgres://127.0.0.1/unused') as never, 'db')).toThrow(
    'postgres.js cannot',
  )
  expect(() => new PostgresResource({ $transaction: () => undefined } as never)).toThrow(
    'Prisma cannot',
  )
  expect(() => new PostgresResource(pool)).toThrow('the real pool')
  expect(() => new Outbox(pool)).toThrow('the real pool')
})
