/** One database with all that a draw may use: four modes, every access, a service and an engine of sagas. */
import { sqlDriver } from '@lockstep/drivers'
import { ApplicationContext, component } from '@lockstep/framework/ioc'
import { controller, postMapping, webMvc } from '@lockstep/framework/mvc'
import { WebServer, webServer } from '@lockstep/framework/node'
import { joinCallers } from '@lockstep/framework/services'
import { Transactions } from '@lockstep/framework/transactions'
import { createSqlFence } from '@lockstep/lock'
import type { Pool as MysqlPool } from 'mysql2/promise'
import { Pool } from 'pg'
import {
  mysqlAtResource,
  MysqlResource,
  PostgresAtResource,
  PostgresResource,
  type Resources,
  Saga,
  SqlFences,
} from '../../../src/index.ts'
import { mysqlOrmPool, postgresOrmPool } from '../../../src/orm/index.ts'
import { remoteService, Service } from '../../../src/services/index.ts'
import { SqlSagas } from '../../../src/sql-sagas/index.ts'
import { JoiningTransactionManager } from '../../../src/transaction-manager.ts'
import { type Access, accesses, accessNames, type Database, type Session } from './accesses.ts'
import { actionsOn } from './transfer.ts'

const secret = 'a secret that only tests know'

async function found(pool: Pool | MysqlPool) {
  await sqlDriver(pool).query('create table item (id int primary key, amount int not null)')
  const fences = new SqlFences<Session>(pool as never)
  await Promise.all([fences.create(), createSqlFence(pool)])
  if (pool instanceof Pool) {
    await PostgresAtResource.enable(pool, ['item', 'lock_fences'])
    const database: Database = { dialect: 'postgres', pool, ormPool: postgresOrmPool(pool, 'db') }
    const [xa, at] = [new PostgresResource(pool), new PostgresAtResource(pool)]
    return { database, db: { xa, at, ...actionsOn(fences) } }
  }
  const [xa, at] = [new MysqlResource(pool), mysqlAtResource(pool)]
  await at.enable()
  const database: Database = { dialect: 'mysql', pool, ormPool: mysqlOrmPool(pool, 'db') }
  return { database, db: { xa, at, ...actionsOn(fences) } }
}

class Api {
  readonly name = 'stock'
}

async function serve(resources: Resources, handler: () => unknown) {
  const service = new Service({ name: 'stock', resources, secrets: { 'shop-*': secret } })
  const transactions = new Transactions(new JoiningTransactionManager())
  const context = new ApplicationContext({
    imports: [webMvc, joinCallers(service, transactions)],
    beans: [
      webServer({ host: '127.0.0.1', port: 0 }),
      component(Api),
      controller(Api, [postMapping('/move', [], handler)]),
    ],
  })
  await context.refresh()
  const url = `http://127.0.0.1:${context.getBean(WebServer).port}`
  return { transactions, stock: remoteService({ name: 'stock', url, secret }), context }
}

export async function openStage(pool: Pool | MysqlPool, disconnect: () => Promise<void>) {
  /** What the service's route and the saga's step do. Each draw sets it. */
  const script: { handler?: () => unknown; step?: () => Promise<void> } = {}
  const saga = Saga.named('move').step('move', { run: () => script.step?.() })
  const sagas = await SqlSagas.open({
    name: 'shop',
    sagas: [saga],
    database: pool,
    checksServer: false,
  })
  const { database, db } = await found(pool)
  const opened = new Map<string, Access>()
  for (const name of accessNames) opened.set(name, await accesses[name](database))
  const { transactions, stock, context } = await serve({ db }, () => script.handler?.())
  return {
    driver: sqlDriver(pool),
    db,
    stock,
    /** The transactional methods of the service. */
    joined: transactions,
    accesses: opened,
    script,
    runSaga: () => sagas.run(saga, null),
    disconnect,
    close: async (): Promise<void> => {
      await Promise.all([sagas.close(), context.close()])
      for (const access of opened.values()) await access.close?.()
    },
  }
}

export type Stage = Awaited<ReturnType<typeof openStage>>
