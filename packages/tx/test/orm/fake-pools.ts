/** Pools that never connect. They note where each statement went, and what became of each connection. */
import { sqlOf } from '@lockstep/drivers/internal'
import { createPool } from 'mysql2/promise'
import { Pool } from 'pg'
import { onTestFinished } from 'vitest'
import { Coordinator } from '../../src/index.ts'
import { MemoryLog, MemoryResource } from '../memory-resource.ts'

/** Calls a function of a client, and resolves with the arguments of its callback. */
export const called = (send) => new Promise<unknown[]>((resolve) => send((...all) => resolve(all)))

async function recorder(answerTo: (sql: string, values: unknown) => unknown) {
  const log: string[] = []
  const sent: unknown[][] = []
  const sender =
    (place: string) =>
    async (...statement: unknown[]) => {
      const sql = sqlOf(statement)
      // The drivers ask for the server's version and settings.
      if (!/version|offsets|convert_tz/.test(sql)) log.push(`${place}: ${sql}`)
      sent.push(statement)
      if (sql === 'fail') throw new Error('no such table')
      return answerTo(sql, statement[1])
    }
  const db = new MemoryResource()
  const begin = db.begin.bind(db)
  const session = { query: sender('branch'), execute: sender('branch execute') }
  db.begin = async (options) => ({ ...(await begin(options)), session: session as never })
  const resources = { db, tcc: new MemoryResource() }
  const shop = await Coordinator.open({ name: 'shop', resources, log: new MemoryLog() })
  onTestFinished(() => shop.close())
  let lent = 0
  const connect = async () => {
    const name = `c${++lent}`
    const release = (isBroken) => void log.push(`${name} ${isBroken === true ? 'closed' : 'free'}`)
    const statements = { query: sender(name), execute: sender(`${name} execute`) }
    return { ...statements, name, release, destroy: () => release(true), on() {}, off() {} }
  }
  return { log, sent, shop, sender, connect }
}

/** `settings` are those of the server's sessions, and `zones` the offsets that a `SET TIME ZONE` leads to. */
export async function fakePostgres(settings = { offsets: '0 0', strings: 'on' }, zones = {}) {
  const fake = await recorder((sql) => {
    const [, zone] = /^set local TIME ZONE (\w+)/.exec(sql) ?? []
    const row = { version: '15.1', ...settings, ...(zone && { offsets: zones[zone] }) }
    return { rows: [row], rowCount: 1 }
  })
  const real = Object.assign(new Pool({ max: 7 }), {
    query: fake.sender('pool'),
    connect: fake.connect,
  })
  return { ...fake, real }
}

export async function fakeMysql(timezone = 'local') {
  const fake = await recorder((sql, values) => {
    const isOtherZone = sql.includes('convert_tz') && !JSON.stringify(values).includes('+00:00')
    return [isOtherZone ? [] : [{ version: '10.11.1-MariaDB' }], []]
  })
  const real = createPool({ host: '127.0.0.1', timezone })
  onTestFinished(() => real.end())
  Object.assign(real, {
    query: fake.sender('pool'),
    execute: fake.sender('pool execute'),
    getConnection: fake.connect,
  })
  const core = {
    query: fake.sender('core'),
    execute: fake.sender('core execute'),
    getConnection: (reply) =>
      void fake.connect().then((connection) => {
        const promised = { query: fake.sender('promised') }
        const more = {
          promise: () => promised,
          own(this: { name: string }) {
            return this.name
          },
        }
        reply(null, Object.assign(connection, more))
      }),
  }
  Object.assign(real.pool, core)
  return { ...fake, real }
}
