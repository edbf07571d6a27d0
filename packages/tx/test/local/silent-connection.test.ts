import { expect, onTestFinished, test, vi } from 'vitest'
import {
  MysqlResource,
  Outbox,
  PostgresAtResource,
  PostgresLog,
  PostgresResource,
} from '../../src/index.ts'

const silent = () => new Promise<never>(() => {})
const key = { id: 'a/b', evidence: '7' }

/** Pools of both kinds whose server answers nothing after these statements. They count their open connections. */
function poolsSilentAt(statement: RegExp) {
  const pools = { taken: 0 }
  const give = () => void pools.taken--
  const take = async (answer) => {
    pools.taken++
    let isSilent = false
    const query = (sql) => {
      isSilent ||= statement.test(sql)
      return isSilent ? silent() : Promise.resolve(answer)
    }
    return { query, on() {}, release: give, destroy: give }
  }
  return Object.assign(pools, {
    postgres: { query: silent, connect: () => take({ rows: [] }) },
    mysql: { getConnection: () => take([[]]) },
  })
}

const onePhase = async (resource) =>
  (await resource.begin({ id: 'a/b', timeoutMs: 1_000 })).commit()
const local = (pool) => new Outbox(pool).transaction(1_000, async () => {})

test.each([
  ['a search in PostgreSQL', /./, ({ postgres }) => new PostgresResource(postgres).prepared('')],
  ['a second phase', /./, ({ postgres }) => new PostgresResource(postgres).finish(key, 'commit')],
  ['a question for the outcome', /./, ({ postgres }) => new PostgresResource(postgres).endOf(key)],
  [
    'a cleanup of AT',
    /./,
    ({ postgres }) => new PostgresAtResource(postgres).finish(key, 'commit'),
  ],
  [
    'a rollback of AT',
    /undo/,
    ({ postgres }) => new PostgresAtResource(postgres).finish(key, 'rollback'),
  ],
  [
    'the start of a log',
    /./,
    ({ postgres }) => new PostgresLog({ pool: postgres, name: 'a' }).begin(),
  ],
  ['a commit in PostgreSQL', /^commit/, ({ postgres }) => onePhase(new PostgresResource(postgres))],
  ['a search in MariaDB', /./, ({ mysql }) => new MysqlResource(mysql).prepared('')],
  ['a commit of XA in MariaDB', /commit/, ({ mysql }) => onePhase(new MysqlResource(mysql))],
  ['a local commit in MariaDB', /commit/, ({ mysql }) => local(mysql)],
])('%s ends on a silent connection, and gives that back', async (_, statement, use) => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const pools = poolsSilentAt(statement)
  const failed = use(pools).catch((error) => error.code)
  await vi.advanceTimersByTimeAsync(125_000)
  expect([await failed, pools.taken]).toEqual(['outcome-unknown', 0])
})
