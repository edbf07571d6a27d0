/** The ways to reach the table `item`, by their names in the manual. */
import type { SqlClient } from '@lockstep/drivers'
import {
  memoryCache,
  Namespace,
  SqlSessionFactory,
  SqlSessionTemplate,
} from '@lockstep/framework/sql-session'
import { DatabaseSequence } from '@lockstep/idgen'
import { passSqlFence } from '@lockstep/lock'
import type { Following } from '../../../src/orm/index.ts'
import { orms } from '../orms.ts'

export interface Session {
  query(sql: string): Promise<unknown>
}

export interface Items {
  insert(id: number, amount: number): Promise<unknown>
  add(id: number, amount: number): Promise<unknown>
  read(id: number): Promise<number | undefined>
  raw(sql: string): PromiseLike<unknown>
  transaction(work: (items: Items) => Promise<unknown>): Promise<unknown>
}

type Work = (items: Items) => Promise<unknown>

export interface Access {
  /** Works in the current XA or AT transaction. Only the driver asks for the branch's session. */
  inBranch(session: () => Promise<Session>, work: Work): Promise<unknown>
  /** Works in the local transaction of an action. */
  inAction(session: Session, work: Work): Promise<unknown>
  /** Missing for the driver, which has neither a cache nor transactions of its own. */
  readonly items?: Items
  close?(): Promise<unknown>
}

export interface Database {
  readonly dialect: 'postgres' | 'mysql'
  readonly pool: SqlClient
  readonly ormPool: SqlClient & Following
}

function statementsOf(raw: (sql: string) => Promise<unknown>) {
  return {
    raw,
    insert: (id: number, amount: number) => raw(`insert into item values (${id}, ${amount})`),
    add: (id: number, amount: number) =>
      raw(`update item set amount = amount + ${amount} where id = ${id}`),
  }
}

function itemsOf(session: Session): Items {
  const items: Items = {
    ...statementsOf((sql) => session.query(sql)),
    read: async (id) => {
      const result = await session.query(`select amount from item where id = ${id}`)
      const rows = Array.isArray(result) ? result[0] : (result as { rows: unknown }).rows
      return (rows as { amount: number }[])[0]?.amount
    },
    transaction: (work) => work(items),
  }
  return items
}

export const byDriver: Access = {
  inBranch: async (session, work) => work(itemsOf(await session())),
  inAction: (session, work) => work(itemsOf(session)),
}

function following({ ormPool }: Database, items: Items): Access {
  return {
    items,
    inBranch: (_, work) => work(items),
    inAction: (session, work) => ormPool.inSession(session, () => work(items)),
  }
}

function byOrm(name: string) {
  return async (database: Database): Promise<Access> => {
    const orm = await (orms[name] as (typeof orms)[string])(database.dialect, database.ormPool)
    return { ...following(database, orm), close: () => orm.close() }
  }
}

function bySqlSession(source: 'pool' | 'ormPool', cached: readonly ('reads' | 'writes')[] = []) {
  return (database: Database): Access & { readonly sql: SqlSessionTemplate } => {
    const dataSource = database[source]
    const sql = new SqlSessionTemplate(new SqlSessionFactory({ environment: 'shop', dataSource }))
    const cache = memoryCache()
    const namespace = (use: 'reads' | 'writes') =>
      cached.includes(use) ? new Namespace('cached', { cache }) : new Namespace('plain')
    const read = namespace('reads').select<{ id: number }, { amount: number }>(
      'read',
      'select amount from item where id = #{id}',
    )
    const items: Items = {
      ...statementsOf((text) => sql.update(namespace('writes').update('write', text), undefined)),
      read: async (id) => (await sql.selectOne(read, { id }))?.amount,
      transaction: (work) => sql.transactions.run(() => work(items)),
    }
    return { ...following(database, items), sql }
  }
}

let lastToken = 0

/** Each transaction is a new holder of one lock. It must pass, and its predecessor must not. */
function fenced(access: Access, own?: Parameters<typeof passSqlFence>[0]): Access {
  const behindFence =
    (session: () => Promise<Session>, work: Work): Work =>
    async (items) => {
      const target = own ?? (await session())
      const token = ++lastToken
      await passSqlFence(target, { resource: 'item', token })
      const stale = passSqlFence(target, { resource: 'item', token: token - 1 })
      await stale.then(
        () => Promise.reject(new Error('A stale token has passed.')),
        (error: { code: string }) => (error.code === 'lost' ? undefined : Promise.reject(error)),
      )
      return await work(items)
    }
  return {
    ...access,
    inBranch: (session, work) => access.inBranch(session, behindFence(session, work)),
    inAction: (session, work) =>
      access.inAction(
        session,
        behindFence(() => Promise.resolve(session), work),
      ),
  }
}

/** Each insert takes an id while its transaction has a connection. No rollback may give that id back. */
async function takingIds(database: Database): Promise<Access> {
  const ids = new DatabaseSequence({
    database: database.ormPool,
    name: 'item',
    checksServer: false,
  })
  await ids.create()
  const issued = new Set<bigint>()
  const plain = bySqlSession('ormPool')(database).items as Items
  const items: Items = {
    ...plain,
    insert: async (id, amount) => {
      const next = await ids.next()
      if (issued.has(next)) throw new Error(`The id ${next} came twice.`)
      issued.add(next)
      return await plain.insert(id, amount)
    },
    transaction: (work) => plain.transaction(() => work(items)),
  }
  return following(database, items)
}

export const accesses = {
  "the driver's session": (): Access => byDriver,
  Drizzle: byOrm('Drizzle'),
  Kysely: byOrm('Kysely'),
  Knex: byOrm('Knex'),
  TypeORM: byOrm('TypeORM'),
  Sequelize: byOrm('Sequelize'),
  'an ORM without inSession': async (database: Database): Promise<Access> => {
    const access = await byOrm('Kysely')(database)
    return { ...access, inAction: (_, work) => work(access.items as Items) }
  },
  'a SQL session': bySqlSession('ormPool'),
  'a SQL session that reads in a namespace with a cache': bySqlSession('ormPool', ['reads']),
  'a SQL session that writes in such a namespace': bySqlSession('ormPool', ['reads', 'writes']),
  'a SQL session on the real pool': bySqlSession('pool'),
  "the driver's session behind a lock's fence": (): Access => fenced(byDriver),
  "a SQL session behind a lock's fence": (database: Database): Access => {
    const access = bySqlSession('ormPool')(database)
    return fenced(access, access.sql)
  },
  'a SQL session that takes ids from the same pool': takingIds,
}

export type AccessName = keyof typeof accesses
export const accessNames = Object.keys(accesses) as AccessName[]
