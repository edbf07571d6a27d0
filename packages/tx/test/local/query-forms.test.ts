import { expect, test } from 'vitest'
import { MysqlResource, PostgresAtResource, PostgresResource } from '../../src/index.ts'

const result = { command: 'ROLLBACK', rows: [] }
const connection = {
  query: (...statement) => {
    const callback = statement[0].callback ?? statement.find((one) => typeof one === 'function')
    return callback === undefined ? Promise.resolve(result) : callback(null, result)
  },
  on() {},
  release() {},
}
const pool = { connect: async () => connection, query: connection.query }
const mysql = { getConnection: async () => ({ query: async () => [[], 'fields'], release() {} }) }

const forms = {
  'a text': (query, callback) => query('select 1', callback),
  values: (query, callback) => query('select 1', [], callback),
  'a configuration': (query, callback) => query({ text: 'select 1', callback }),
}

test.each([
  ['XA in PostgreSQL', () => new PostgresResource(pool), [null, result]],
  ['AT in PostgreSQL', () => new PostgresAtResource(pool), [null, result]],
  ['XA in MariaDB', () => new MysqlResource(mysql), [null, [], 'fields']],
])(
  '%s calls back with a result and with a refusal, and returns no promise',
  async (_, open, answer) => {
    const branch = await open().begin({ id: 'a/b', timeoutMs: 1_000 })
    const heard = (form) =>
      new Promise((resolve) => {
        expect(form(branch.session.query, (...all) => resolve(all))).toBeUndefined()
      })
    for (const form of Object.values(forms)) expect(await heard(form)).toEqual(answer)
    await branch.rollback()
    for (const form of Object.values(forms))
      expect(await heard(form)).toMatchObject([{ code: 'transaction-over' }])
  },
)

test.each([PostgresResource, PostgresAtResource])(
  'a cursor hears its refusal',
  async (Resource) => {
    const branch = await new Resource(pool).begin({ id: 'a/b', timeoutMs: 1_000 })
    await branch.rollback()
    const { promise, resolve } = Promise.withResolvers()
    const cursor = { text: 'select 1', submit() {}, handleError: resolve }
    expect(branch.session.query(cursor)).toBe(cursor)
    expect(await promise).toMatchObject({ name: 'TxError' })
  },
)
