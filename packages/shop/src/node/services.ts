/** Wires each service to its servers. */
import { join } from 'node:path'
import { type SqlDriver, sqlDriver } from '@lockstep/drivers'
import { ApplicationContext, type Configuration } from '@lockstep/framework/ioc'
import { webServer } from '@lockstep/framework/node'
import { distributedService, type DistributedServiceOptions } from '@lockstep/starter'
import { openFileLog } from '@lockstep/tx/node'
import { accountService, accountTables } from './accounts.ts'
import { openDatabase, openLocks } from './clients.ts'
import { metricsRoute, observer } from './monitoring.ts'
import { orderTables } from './order-book.ts'
import { orderService } from './orders.ts'
import type { Settings } from './settings.ts'
import { stockService, stockTables } from './stock.ts'

type Own = Omit<DistributedServiceOptions, 'database'>

/** Only AT changes the schema, and needs rights for that. After a change of mode, its last branches must still end. */
async function needsAt({ mode, only = 'orders' }: Settings, driver: SqlDriver): Promise<boolean> {
  if (mode === 'at' || (mode === undefined && only !== 'orders')) return true
  const undoLog = driver.dialect === 'mysql' ? 'lockstep_change' : 'lockstep.change'
  return await driver.query(`select 1 from ${undoLog} where false`).then(
    () => true,
    () => false,
  )
}

async function service(settings: Settings, own: Own, beans: Configuration) {
  const database = await openDatabase(settings.database, own.name)
  const modes: Own['modes'] = (await needsAt(settings, sqlDriver(database)))
    ? ['xa', 'at', 'tcc', 'saga']
    : ['xa', 'tcc', 'saga']
  return new ApplicationContext({
    imports: [distributedService({ ...own, database, modes, observer }), beans],
    beans: [webServer({ port: settings.port }), metricsRoute],
    closes: [database],
  })
}

/** The stock joins the transactions of the order services. */
export function stock(settings: Settings): Promise<ApplicationContext> {
  const own = { name: 'stock', tables: stockTables, callers: { 'orders-*': settings.secret } }
  return service(settings, own, stockService(settings))
}

/** So do the accounts. */
export function accounts(settings: Settings): Promise<ApplicationContext> {
  const own = { name: 'accounts', tables: accountTables, callers: { 'orders-*': settings.secret } }
  return service(settings, own, accountService(settings))
}

/** The order service has the locks, the ids and the coordinator. */
export async function orders(settings: Settings, stockUrl: string, accountsUrl: string) {
  const { secret, mode = 'xa', database, data } = settings
  const { locks, closes } = await openLocks(settings, observer)
  const name = `orders-${settings.replica}`
  const log = database?.startsWith('mysql') ? { log: await openFileLog(join(data, name)) } : {}
  const coordinator = { name, mode, ...log }
  const services = { stock: { url: stockUrl, secret }, accounts: { url: accountsUrl, secret } }
  const own: Own = { name: 'orders', tables: orderTables, ids: 'snowflake', coordinator, services }
  return service(
    settings,
    { ...own, locks, idempotency: {} },
    { ...orderService(settings, stockUrl, locks), closes },
  )
}
