/** The supported ORMs behind one interface. Each is set up as the manual says. */
import { eq, sql as drizzleSql } from 'drizzle-orm'
import { int, mysqlTable } from 'drizzle-orm/mysql-core'
import { drizzle as drizzleMysql } from 'drizzle-orm/mysql2'
import { drizzle, type NodePgDatabase } from 'drizzle-orm/node-postgres'
import { integer, pgTable } from 'drizzle-orm/pg-core'
import knex, { type Knex } from 'knex'
import { Kysely, MysqlDialect, PostgresDialect, sql as kyselySql } from 'kysely'
import { DataTypes, type Model, Sequelize, Transaction } from 'sequelize'
import { DataSource, type EntityManager, EntitySchema } from 'typeorm'
import type { Following } from '../../src/orm/index.ts'

export interface Orm {
  insert(id: number, amount: number): Promise<unknown>
  add(id: number, amount: number): Promise<unknown>
  set(id: number, amount: number): Promise<unknown>
  read(id: number): Promise<number | undefined>
  /** Reads `for update`. */
  lock(id: number): Promise<number>
  raw(this: void, sql: string): PromiseLike<unknown>
  transaction(work: (orm: Orm) => Promise<unknown>, level?: 'serializable'): Promise<unknown>
  close(): Promise<unknown>
}

type Dialect = 'postgres' | 'mysql'
interface Item {
  id: number
  amount: number
}

function withDrizzle(dialect: Dialect, pool: Following): Orm {
  const pgItem = pgTable('item', { id: integer().primaryKey(), amount: integer().notNull() })
  const mysqlItem = mysqlTable('item', { id: int().primaryKey(), amount: int().notNull() })
  const item = (dialect === 'postgres' ? pgItem : mysqlItem) as typeof pgItem
  const on = (db: NodePgDatabase): Orm => ({
    insert: async (id, amount) => db.insert(item).values({ id, amount }),
    add: async (id, amount) =>
      db
        .update(item)
        .set({ amount: drizzleSql`${item.amount} + ${amount}` })
        .where(eq(item.id, id)),
    set: async (id, amount) => db.update(item).set({ amount }).where(eq(item.id, id)),
    read: async (id) => (await db.select().from(item).where(eq(item.id, id)))[0]?.amount,
    lock: async (id) =>
      Number((await db.select().from(item).where(eq(item.id, id)).for('update'))[0]?.amount),
    raw: (sql) => db.execute(drizzleSql.raw(sql)),
    transaction: (work, level) =>
      db.transaction((own) => work(on(own as never)), level && { isolationLevel: level }),
    close: () => Promise.resolve(),
  })
  return on(
    (dialect === 'postgres' ? drizzle : (drizzleMysql as never as typeof drizzle))({
      client: pool as never,
    }),
  )
}

function withKysely(dialect: Dialect, pool: Following): Orm {
  const on = (db: Kysely<{ item: Item }>): Orm => {
    const row = (id: number) => db.selectFrom('item').select('amount').where('id', '=', id)
    return {
      insert: (id, amount) => db.insertInto('item').values({ id, amount }).execute(),
      add: (id, amount) =>
        db
          .updateTable('item')
          .set((of) => ({ amount: of('amount', '+', amount) }))
          .where('id', '=', id)
          .execute(),
      set: (id, amount) => db.updateTable('item').set({ amount }).where('id', '=', id).execute(),
      read: async (id) => (await row(id).executeTakeFirst())?.amount,
      lock: async (id) => (await row(id).forUpdate().executeTakeFirstOrThrow()).amount,
      raw: (sql) => kyselySql.raw(sql).execute(db),
      transaction: async (work, level) => {
        if (!db.isTransaction) {
          const builder =
            level === undefined ? db.transaction() : db.transaction().setIsolationLevel(level)
          return await builder.execute((own) => work(on(own)))
        }
        // Kysely nests only by savepoints.
        await kyselySql`savepoint inner1`.execute(db)
        return await work(on(db)).catch(async (error: unknown) => {
          await kyselySql`rollback to inner1`.execute(db)
          throw error
        })
      },
      close: () => db.destroy(),
    }
  }
  const Own = dialect === 'postgres' ? PostgresDialect : MysqlDialect
  return on(new Kysely({ dialect: new Own({ pool: pool as never }) }))
}

function withKnex(dialect: Dialect, pool: Following): Orm {
  const on = (db: Knex): Orm => ({
    insert: async (id, amount) => db('item').insert({ id, amount }),
    add: async (id, amount) => db('item').where({ id }).increment('amount', amount),
    set: async (id, amount) => db('item').where({ id }).update({ amount }),
    read: async (id) => (await db<Item>('item').where({ id }).first())?.amount,
    lock: async (id) => Number((await db<Item>('item').where({ id }).forUpdate().first())?.amount),
    raw: (sql) => db.raw(sql),
    transaction: (work, level) =>
      db.transaction((own) => work(on(own)), level && { isolationLevel: level }),
    close: () => db.destroy(),
  })
  return on(
    knex({ client: dialect === 'postgres' ? 'pg' : 'mysql2', connectionPool: pool as never }),
  )
}

async function withTypeorm(dialect: Dialect, pool: Following): Promise<Orm> {
  const item = new EntitySchema<Item>({
    name: 'item',
    columns: { id: { type: 'int', primary: true }, amount: { type: 'int' } },
  })
  const options = { driver: pool.module, entities: [item] }
  const source = new DataSource(
    dialect === 'postgres'
      ? { type: 'postgres', ...options }
      : { type: 'mariadb', database: 'orm', ...options },
  )
  const on = (db: EntityManager): Orm => ({
    insert: (id, amount) => db.save(item, { id, amount }),
    add: (id, amount) => db.increment(item, { id }, 'amount', amount),
    set: (id, amount) => db.update(item, { id }, { amount }),
    read: async (id) => (await db.findOneBy(item, { id }))?.amount,
    lock: async (id) =>
      (await db.findOneOrFail(item, { where: { id }, lock: { mode: 'pessimistic_write' } })).amount,
    raw: (sql) => db.query(sql),
    transaction: (work, level) =>
      level === undefined
        ? db.transaction((own) => work(on(own)))
        : db.transaction('SERIALIZABLE', (own) => work(on(own))),
    close: () => source.destroy(),
  })
  return on((await source.initialize()).manager)
}

export function sequelizeOn(dialect: Dialect, pool: Following, timezone = '+00:00'): Sequelize {
  return new Sequelize({
    dialect,
    dialectModule: pool.module,
    pool: { max: 1_000 },
    logging: false,
    timezone,
  })
}

async function withSequelize(dialect: Dialect, pool: Following): Promise<Orm> {
  const db = sequelizeOn(dialect, pool)
  const columns = { id: { type: DataTypes.INTEGER, primaryKey: true }, amount: DataTypes.INTEGER }
  const item = db.define<Model<Item> & Item>('item', columns, {
    tableName: 'item',
    timestamps: false,
  })
  await db.authenticate()
  const on = (transaction: Transaction | null): Orm => ({
    insert: (id, amount) => item.create({ id, amount }, { transaction }),
    add: (id, amount) => item.increment({ amount }, { where: { id }, transaction }),
    set: (id, amount) => item.update({ amount }, { where: { id }, transaction }),
    read: async (id) => (await item.findByPk(id, { transaction }))?.amount,
    lock: async (id) => Number((await item.findByPk(id, { transaction, lock: true }))?.amount),
    raw: (sql) => db.query(sql, { transaction }),
    transaction: (work, level) =>
      db.transaction(
        {
          transaction,
          ...(level && { isolationLevel: Transaction.ISOLATION_LEVELS.SERIALIZABLE }),
        },
        (own) => work(on(own)),
      ),
    close: () => db.close(),
  })
  return on(null)
}

export const orms: Readonly<
  Record<string, (dialect: Dialect, pool: Following) => Orm | Promise<Orm>>
> = {
  Drizzle: withDrizzle,
  Kysely: withKysely,
  Knex: withKnex,
  TypeORM: withTypeorm,
  Sequelize: withSequelize,
}
