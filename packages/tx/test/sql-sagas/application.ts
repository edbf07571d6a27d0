import { type SqlClient, type SqlDriver, sqlDriver } from '@lockstep/drivers'
import { DurableSql } from '@lockstep/drivers/internal'
import { type InterruptibleClock, systemClock } from '@lockstep/process'
import { expect, onTestFinished } from 'vitest'
import { SqlSagas, type SqlSagasOptions } from '../../src/sql-sagas/index.ts'

export const patiently = { timeout: 30_000, interval: 5 }
let applications = 0

/** What a test does to the statements of one process. `send` lets a statement through. */
type Fault = <Result>(sql: string, send: () => Promise<Result>) => Promise<Result>
export const away: Fault = () => Promise.reject(new Error('the database is away'))

/** The processes of one application. Their wall clock can be moved forward. */
export function applicationOn(database: SqlClient) {
  const name = `app${++applications}`
  const time = { aheadMs: 0 }
  const clock: InterruptibleClock = {
    ...systemClock,
    wall: () => systemClock.wall() + time.aheadMs,
  }
  const real = sqlDriver(database)
  // A proxy keeps its own `query`, so that one must make the durable write.
  const durable = new DurableSql(real, { checksServer: false, table: 'lockstep_saga' })
  const open = async (sagas: SqlSagasOptions['sagas'], options: Partial<SqlSagasOptions> = {}) => {
    const link: { fault?: Fault | undefined } = {}
    const query: SqlDriver['query'] = (sql, values) =>
      link.fault?.(sql, () => durable.query(sql, values)) ?? durable.query(sql, values)
    const driver = new Proxy(real, {
      get: (_, key): unknown => {
        const found: unknown = key === 'query' ? query : Reflect.get(real, key)
        return typeof found === 'function' ? found.bind(real) : found
      },
    })
    const engine = await SqlSagas.open({
      name,
      sagas,
      database: driver,
      pollMs: 10,
      leaseMs: 600_000,
      clock,
      ...options,
    })
    onTestFinished(() => engine.close())
    return Object.assign(engine, { link })
  }
  const expireLeases = () => real.query(`delete from lockstep_saga_engine where app = '${name}'`)
  return { open, time, expireLeases }
}

/** A step that notes its calls. */
export function noted(calls: string[], name: string, run: (key: string) => unknown = () => name) {
  return {
    run: async ({ key }: { readonly key: string }) => (calls.push(name), await run(key)),
    undo: async () => void calls.push(`undo ${name}`),
  }
}

export async function reached(engine: SqlSagas, id: string, state: string): Promise<void> {
  await expect.poll(async () => (await engine.status(id))?.state, patiently).toBe(state)
}
