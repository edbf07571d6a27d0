import { createPool, type Pool as MysqlPool, type PoolConnection } from 'mysql2/promise'
import type { Pool, PoolClient } from 'pg'
import { AutocommitResource } from '../../src/at/autocommit/autocommit-resource.ts'
import { mysqlAtResource } from '../../src/at/mysql/mysql-at-resource.ts'
import { PostgresAtResource } from '../../src/at/postgres/postgres-at-resource.ts'
import type { GlobalTransaction } from '../../src/core/global-transaction.ts'
import { MysqlResource } from '../../src/xa/mysql-resource.ts'
import { PostgresResource } from '../../src/xa/postgres-resource.ts'
import type { Resource } from '../../src/core/resource.ts'
import type { Effect } from '../cut.ts'
import { openPool } from './pool.ts'

const names = ['east', 'west'] as const
type Name = (typeof names)[number]

/** The money that each bank begins with. */
export const balance = 1_000

/** What a bank holds. */
interface BankState {
  readonly balance: number
  readonly transfers: readonly string[]
  /** The names of everything that is prepared. */
  readonly prepared: readonly string[]
}

/** The session of any database, for statements without values. */
export interface Session {
  query(sql: string): Promise<unknown>
}

/** One database with an account and a list of the transfers that changed it. */
interface Bank {
  readonly resource: Resource<Session>
  /** The pool of the resource, for local transactions. */
  readonly database: Pool | MysqlPool
  /** Runs a statement outside of any transaction of a coordinator. */
  query(sql: string): Promise<unknown>
  state(): Promise<BankState>
  /** The number of connections that are taken from the pool. */
  taken(): number
  /** Closes all connections, also those that are in use. */
  close(): Promise<void>
}

export type Banks = Readonly<Record<Name, Bank>>
export type BankResources = Readonly<Record<Name, Resource<Session>>>

const atOnce: Effect = (begin) => begin()

/** The kinds of servers that can hold banks. */
export type BankKind = 'postgres' | 'postgres-at' | 'mariadb' | 'mariadb-at'

/** The server of a kind. */
export function serverOf(kind: BankKind): 'postgres' | 'mariadb' {
  return kind.startsWith('mariadb') ? 'mariadb' : 'postgres'
}

/** A bank in PostgreSQL. `prepared` lists the parts that wait for a decision. */
function postgresBank(
  connectionString: string,
  effect: Effect,
  resourceOf: (pool: Pool) => Resource<Session>,
  prepared: string,
): Bank {
  const pool = openPool(connectionString)
  const seen = counted(pool, effect)
  const used = new Set<PoolClient>()
  let isClosed = false
  pool.on('acquire', (client) => {
    used.add(client)
    // This one was still connecting. It can be released once the pool has handed it out.
    if (isClosed) queueMicrotask(() => client.release(true))
  })
  pool.on('release', (_, client) => used.delete(client))
  const list = async (sql: string): Promise<readonly string[]> =>
    (await pool.query<{ name: string }>(sql)).rows.map(({ name }) => name)
  return {
    resource: resourceOf(seen),
    database: seen,
    query: (sql) => pool.query(sql),
    taken: () => used.size,
    state: async () => ({
      balance: Number((await list('select balance as name from account'))[0]),
      transfers: await list('select name from transfer order by name'),
      prepared: await list(prepared),
    }),
    close: async () => {
      isClosed = true
      for (const client of used) client.release(true)
      await pool.end()
    },
  }
}

function mariadbBank(
  uri: string,
  effect: Effect,
  resourceOf: (pool: MysqlPool) => Resource<Session>,
  prepared: string,
): Bank {
  const pool = createPool({ uri, connectionLimit: 16 })
  const seen = counted(pool, effect)
  const used = new Set<PoolConnection>()
  pool.on('acquire', (connection) => used.add(connection))
  pool.on('release', (connection) => used.delete(connection))
  const list = async (sql: string): Promise<readonly string[]> =>
    ((await pool.query(sql))[0] as { name: string }[]).map(({ name }) => name)
  return {
    resource: resourceOf(seen),
    database: seen,
    query: (sql) => pool.query(sql),
    state: async () => ({
      balance: Number((await list('select balance as name from account'))[0]),
      transfers: await list('select name from transfer order by name'),
      prepared: ((await pool.query(prepared))[0] as { data: string }[]).map(({ data }) => data),
    }),
    // A connection that was closed has left its pool without an event.
    taken: () =>
      [...used].filter(({ state }) => state !== 'disconnected' && state !== 'error').length,
    close: async () => {
      for (const connection of used) connection.destroy()
      await pool.end()
    },
  }
}

const kinds: Readonly<Record<BankKind, (url: string, effect: Effect) => Bank>> = {
  postgres: (url, effect) =>
    postgresBank(
      url,
      effect,
      (pool) => new PostgresResource(pool),
      'select gid as name from pg_prepared_xacts where database = current_database()',
    ),
  'postgres-at': (url, effect) =>
    postgresBank(
      url,
      effect,
      (pool) => new PostgresAtResource(pool, { lockWaitMs: 20_000 }),
      'select distinct branch as name from lockstep.change',
    ),
  mariadb: (url, effect) =>
    mariadbBank(url, effect, (pool) => new MysqlResource(pool), 'xa recover'),
  'mariadb-at': (url, effect) =>
    mariadbBank(
      url,
      effect,
      // On a busy machine, the last of 24 transfers waits for over 20 s for its row.
      (pool) => mysqlAtResource(pool, { lockWaitMs: 55_000 }),
      'select distinct branch as data from lockstep_change',
    ),
}

/** The same pool or connection, with an effect for each statement. */
export function counted<Target extends object>(target: Target, effect: Effect): Target {
  return new Proxy(target, {
    get: (_, name) => {
      const found: unknown = Reflect.get(target, name)
      if (typeof found !== 'function') return found
      const run = found.bind(target) as (...values: readonly unknown[]) => Promise<object>
      if (name === 'query' || name === 'execute')
        return (...values: readonly unknown[]) =>
          effect(() => run(...values), { sql: String(values[0]), connection: target })
      if (name === 'connect' || name === 'getConnection')
        return async () => counted(await run(), effect)
      return run
    },
  })
}

/** Connects to both banks of a server. */
export function openBanks(kind: BankKind, server: string, effect: Effect = atOnce): Banks {
  const open = (name: Name): Bank => kinds[kind](urlOf(server, name), effect)
  return { east: open('east'), west: open('west') }
}

/** Makes the databases anew, and connects to them. */
export async function foundBanks(kind: BankKind, server: string): Promise<Banks> {
  const own = kinds[kind](server, atOnce)
  for (const name of names) {
    await own.query(
      `drop database if exists ${name} ${serverOf(kind) === 'postgres' ? 'with (force)' : ''}`,
    )
    await own.query(`create database ${name}`)
  }
  await own.close()
  const banks = openBanks(kind, server)
  for (const name of names) {
    await banks[name].query(
      'create table account (id int primary key, balance int not null, reserved int not null default 0)',
    )
    await banks[name].query(`insert into account (id, balance) values (1, ${balance})`)
    await banks[name].query('create table transfer (name varchar(100) primary key)')
    if (kind === 'postgres-at') await makeUndoable(server, name)
    const { resource } = banks[name]
    if (resource instanceof AutocommitResource) await resource.enable()
  }
  return banks
}

async function makeUndoable(server: string, name: Name): Promise<void> {
  const pool = openPool(urlOf(server, name))
  await PostgresAtResource.enable(pool, ['account', 'transfer'])
  await pool.end()
}

function urlOf(server: string, name: Name): string {
  return server.replace(/\/\w+$/, `/${name}`)
}

/** The participants of a coordinator. */
export function resourcesOf({ east, west }: Banks): BankResources {
  return { east: east.resource, west: west.resource }
}

export async function closeBanks({ east, west }: Banks): Promise<void> {
  await Promise.all([east.close(), west.close()])
}

/** Moves money from the east to the west, and notes the name of the transfer in both banks. */
export async function transfer(
  transaction: GlobalTransaction<BankResources>,
  name: string,
  amount = 1,
): Promise<void> {
  for (const [bank, change] of [
    ['east', -amount],
    ['west', amount],
  ] as const) {
    const session = await transaction.on(bank)
    await session.query(`update account set balance = balance + ${change} where id = 1`)
    await session.query(`insert into transfer values ('${name}')`)
  }
}
