/** The database of one service in the test with many kills. */
import { sqlDriver } from '@lockstep/drivers'
import {
  mysqlAtResource,
  MysqlResource,
  PostgresAtResource,
  PostgresResource,
  SagaResource,
  SqlFences,
  TccResource,
} from '@lockstep/tx'
import { createPool, type Pool as MysqlPool } from 'mysql2/promise'
import { Pool } from 'pg'
import { openPool } from '../pool.ts'

export const secret = 'a secret that only tests know'
export const modes = ['xa', 'at', 'tcc', 'saga'] as const
/** All modes share the accounts, and there are so few that they often meet. */
export const accountCount = 24

export interface Booking {
  readonly id: string
  readonly account: number
  readonly amount: number
}

interface Session {
  query(sql: string): Promise<unknown>
}

export function poolOf(url: string): Pool | MysqlPool {
  return url.startsWith('postgres') ? openPool(url) : createPool({ uri: url, connectionLimit: 16 })
}

const add = (session: Session, account: number, amount: number) =>
  session.query(`update account set balance = balance + ${amount} where id = ${account}`)
const insert = (session: Session, { id, account, amount }: Booking) =>
  session.query(`insert into booking values ('${id}', ${account}, ${amount})`)
const remove = (session: Session, { id }: Booking) =>
  session.query(`delete from booking where id = '${id}'`)

export async function book(session: Session, booking: Booking): Promise<void> {
  await add(session, booking.account, booking.amount)
  await insert(session, booking)
}

export function bankOf(pool: Pool | MysqlPool) {
  const fences = new SqlFences<Session>(pool as never)
  const undo = async (session: Session, booking: Booking) => [
    await add(session, booking.account, -booking.amount),
    await remove(session, booking),
  ]
  return {
    xa: pool instanceof Pool ? new PostgresResource(pool) : new MysqlResource(pool),
    at: pool instanceof Pool ? new PostgresAtResource(pool) : mysqlAtResource(pool),
    tcc: new TccResource(fences, {
      book: {
        try: async (session, booking: Booking) => void (await insert(session, booking)),
        confirm: (session, { account, amount }: Booking) => add(session, account, amount),
        cancel: remove,
      },
    }),
    saga: new SagaResource(fences, { book: { run: book, undo } }),
  }
}

export async function foundBank(pool: Pool | MysqlPool): Promise<void> {
  const accounts = Array.from({ length: accountCount }, (_, id) => `(${id}, 0)`)
  await sqlDriver(pool).create(
    'create table account (id int primary key, balance int not null)',
    'create table booking (id varchar(36) primary key, account int not null, amount int not null)',
    `insert into account values ${accounts.join()}`,
  )
  await new SqlFences(pool as Pool).create()
  await (pool instanceof Pool
    ? PostgresAtResource.enable(pool, ['account', 'booking'])
    : mysqlAtResource(pool).enable())
}
