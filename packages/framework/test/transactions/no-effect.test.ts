/** Transactions that would silently have no effect. */
import { DatabaseSync } from 'node:sqlite'
import { Pool } from 'pg'
import { expect, test } from 'vitest'
import { Aspect, autoProxyCreator } from '../../src/aop/index.ts'
import { Transactional } from '../../src/decorators/index.ts'
import { ApplicationContext, component, existing } from '../../src/ioc/index.ts'
import { Namespace, SqlSessionFactory, SqlSessionTemplate } from '../../src/sql-session/index.ts'
import { transactional, transactionAspect } from '../../src/transactions/index.ts'

const factoryOn = (dataSource = new DatabaseSync(':memory:'), more = {}) =>
  new SqlSessionFactory({ environment: 'shop', dataSource, ...more })

test('two templates of a factory share its transactions', async () => {
  const factory = factoryOn()
  const [one, other] = [new SqlSessionTemplate(factory), new SqlSessionTemplate(factory)]
  await one.transactions.run(() =>
    expect(other.transactions.current()).toBe(one.transactions.current()),
  )
})

test('a transactional generator may join a transaction, but not begin one', async () => {
  class Rows {
    async *all() {
      yield 1
    }
  }
  transactional.on(Rows, 'all', {})
  const { transactions } = new SqlSessionTemplate(factoryOn())
  const context = new ApplicationContext({
    beans: [autoProxyCreator(), existing(Aspect, transactionAspect(transactions)), component(Rows)],
  })
  await context.refresh()
  const first = async () =>
    (await (await Promise.resolve(context.getBean(Rows).all())).next()).value
  await expect(first()).rejects.toMatchObject({ code: 'no-transaction' })
  expect(await transactions.run(first)).toBe(1)
})

test.each([
  ['a class', [Date]],
  ['a static method', [Date, 'now', {}]],
  ['a class, by the standard', [Date, { kind: 'class', name: 'Date', addInitializer() {} }]],
  [
    'a static method, by the standard',
    [() => 1, { kind: 'method', name: 'now', static: true, addInitializer() {} }],
  ],
])('Transactional is refused on %s', (_, place) => {
  expect(() => Transactional()(...place)).toThrow('no effect')
})

test('timeoutMs also ends the wait for an exhausted pool', async () => {
  const answer = async () => ({ rows: [{ version: '15.1' }], rowCount: 1 })
  const client = { query: answer, release() {}, on() {}, off() {} }
  let isFull = false
  const connect = () => (isFull ? new Promise(() => undefined) : Promise.resolve(client))
  const sql = new SqlSessionTemplate(
    factoryOn(Object.assign(new Pool(), { query: answer, connect }), { timeoutMs: 20 }),
  )
  const write = new Namespace('plain').update('write', 'write')
  await sql.update(write, undefined)
  isFull = true
  await expect(sql.update(write, undefined)).rejects.toMatchObject({ code: 'timed-out' })
})
