/** An order, a stock and an account: each has its own database, and all change or none does. */
import { sqlDriver } from '@lockstep/drivers'
import {
  type Committed,
  type Coordinator,
  type GlobalTransaction,
  type Mode,
  PostgresAtResource,
  PostgresResource,
  type PostgresSource,
  SagaResource,
  SqlFences,
  TccResource,
} from '@lockstep/tx'

/** Somebody buys articles. */
export interface Purchase {
  readonly id: string
  readonly count: number
  readonly price: number
}

export interface Session {
  query(sql: string, values?: unknown[]): Promise<unknown>
}

/** The tables of the three databases. Their checks refuse what is not there. */
const tables = {
  orders: 'create table placed (id text primary key, state text not null)',
  stock: `create table article (id int primary key, free int not null check (free >= 0), reserved int not null);
    insert into article values (1, 10, 0)`,
  accounts: `create table account (id int primary key, free int not null check (free >= 0), reserved int not null);
    insert into account values (1, 100, 0)`,
}
type Name = keyof typeof tables

export const take = (table: string): string => `update ${table} set free = free - $1 where id = 1`
const giveBack = (table: string) => `update ${table} set free = free + $1 where id = 1`

/** Takes from a stock or an account in two steps. */
const reserving = (table: string) => ({
  try: (session: Session, amount: number) =>
    session.query(`update ${table} set free = free - $1, reserved = reserved + $1 where id = 1`, [
      amount,
    ]),
  confirm: (session: Session, amount: number) =>
    session.query(`update ${table} set reserved = reserved - $1 where id = 1`, [amount]),
  cancel: (session: Session, amount: number) =>
    session.query(`update ${table} set free = free + $1, reserved = reserved - $1 where id = 1`, [
      amount,
    ]),
})

/** Takes from a stock or an account at once. */
const undoing = (table: string) => ({
  run: (session: Session, amount: number) => session.query(take(table), [amount]),
  undo: (session: Session, amount: number) => session.query(giveBack(table), [amount]),
})

export const place = (session: Session, id: string, state: string): Promise<unknown> =>
  session.query('insert into placed values ($1, $2)', [id, state])
const remove = (session: Session, id: string): Promise<unknown> =>
  session.query('delete from placed where id = $1', [id])

async function amountsIn(pool: PostgresSource, table: string) {
  const { rows } = await sqlDriver(pool).execute(`select free, reserved from ${table}`)
  return rows[0] as { readonly free: number; readonly reserved: number }
}

/** Makes the tables in three empty databases, and a participant of each in all modes. */
export async function openShop(pools: Readonly<Record<Name, PostgresSource>>) {
  const fencesOf = async (name: Name, table: string) => {
    const pool = pools[name]
    await sqlDriver(pool).query(tables[name])
    await PostgresAtResource.enable(pool, [table])
    const fences = new SqlFences(pool)
    await fences.create()
    return fences
  }
  const byStatements = (pool: PostgresSource) => ({
    xa: new PostgresResource(pool),
    at: new PostgresAtResource(pool),
  })
  const orders = await fencesOf('orders', 'placed')
  const stock = await fencesOf('stock', 'article')
  const accounts = await fencesOf('accounts', 'account')
  const resources = {
    orders: {
      ...byStatements(pools.orders),
      tcc: new TccResource(orders, {
        place: {
          try: (session, id: string) => place(session, id, 'open'),
          confirm: (session, id: string) =>
            session.query("update placed set state = 'placed' where id = $1", [id]),
          cancel: (session, id: string) => remove(session, id),
        },
      }),
      saga: new SagaResource(orders, {
        place: {
          run: (session, id: string) => place(session, id, 'placed'),
          undo: (session, id: string) => remove(session, id),
        },
      }),
    },
    stock: {
      ...byStatements(pools.stock),
      tcc: new TccResource(stock, { take: reserving('article') }),
      saga: new SagaResource(stock, { take: undoing('article') }),
    },
    accounts: {
      ...byStatements(pools.accounts),
      tcc: new TccResource(accounts, { take: reserving('account') }),
      saga: new SagaResource(accounts, { take: undoing('account') }),
    },
  }
  return {
    resources,
    /** Everything that the databases hold. */
    state: async () => ({
      orders: (await sqlDriver(pools.orders).execute('select id, state from placed order by id'))
        .rows,
      stock: await amountsIn(pools.stock, 'article'),
      accounts: await amountsIn(pools.accounts, 'account'),
    }),
  }
}

export type Shop = Awaited<ReturnType<typeof openShop>>['resources']

/** Buys in one of the four modes. */
export function buy(
  coordinator: Coordinator<Shop>,
  mode: Mode,
  purchase: Purchase,
): Promise<Committed<void>> {
  return mode === 'xa' || mode === 'at'
    ? coordinator.run((shop) => buyByStatements(shop, purchase), { mode })
    : coordinator.run((shop) => buyByActions(shop, purchase), { mode })
}

/** Buys by statements. The databases lock rows (`xa`), or undo them by images (`at`). */
async function buyByStatements(
  shop: GlobalTransaction<Shop, 'xa' | 'at'>,
  { id, count, price }: Purchase,
): Promise<void> {
  await place(await shop.on('orders'), id, 'placed')
  await (await shop.on('stock')).query(take('article'), [String(count)])
  await (await shop.on('accounts')).query(take('account'), [String(count * price)])
}

/** Buys by actions. They reserve (`tcc`), or can be undone (`saga`). */
async function buyByActions(
  shop: GlobalTransaction<Shop, 'tcc' | 'saga'>,
  { id, count, price }: Purchase,
): Promise<void> {
  await (await shop.on('orders')).place(id)
  await (await shop.on('stock')).take(count)
  await (await shop.on('accounts')).take(count * price)
}
