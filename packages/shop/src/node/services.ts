/** Wires each service to its servers. */
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import {
  ApplicationContext,
  beanMethod,
  type Configuration,
  existing,
} from '@lockstep/framework/ioc'
import { exceptionHandler, ResponseEntity } from '@lockstep/framework/mvc'
import { webServer } from '@lockstep/framework/node'
import { LeasedSnowflake } from '@lockstep/idgen'
import { distributedService, type DistributedServiceOptions } from '@lockstep/starter'
import { openFileLog } from '@lockstep/tx/node'
import { Refusal } from '../order.ts'
import { OrderSteps } from '../order-steps.ts'
import { SaleSteps, type Selling } from '../sale-steps.ts'
import { accountService, accountTables } from './accounts.ts'
import { openDatabase, openLocks } from './clients.ts'
import { metricsRoute, observer } from './monitoring.ts'
import { orderTables } from './order-book.ts'
import { orderService } from './orders.ts'
import type { Settings } from './settings.ts'
import { stockService, stockTables } from './stock.ts'
import { plainLock } from './without-fence.ts'

type Own = Omit<DistributedServiceOptions, 'database'>

async function service(
  settings: Settings,
  own: Own,
  beans: Configuration,
): Promise<ApplicationContext> {
  const database = await openDatabase(settings.database, own.name)
  const modes: Own['modes'] = ['xa', 'at', 'tcc', 'saga']
  return new ApplicationContext({
    imports: [distributedService({ ...own, database, modes, observer }), beans],
    beans: [webServer({ port: settings.port }), metricsRoute],
    closes: [database],
  })
}

/** The stock or the accounts: a service that joins the transactions of the order services. */
export function participant(
  settings: Settings,
  name: 'stock' | 'accounts',
): Promise<ApplicationContext> {
  const tables = name === 'stock' ? stockTables : accountTables
  return service(
    settings,
    { name, tables, callers: { 'orders-*': settings.secret } },
    {
      imports: [name === 'stock' ? stockService(settings.items) : accountService(settings.buyers)],
      beans: [
        existing(SaleSteps, new SaleSteps(sellingIn(settings))),
        exceptionHandler(Refusal, ({ reason }) => new ResponseEntity(409, { reason })),
      ],
    },
  )
}

/** The order service, whose coordinator begins the transactions. */
export async function orders(
  settings: Settings,
  stock: string,
  accounts: string,
): Promise<ApplicationContext> {
  const { secret, mode, isFenced } = settings
  const { locks, closes } = await openLocks(settings, observer)
  const name = `orders-${settings.replica}`
  const log = settings.database?.startsWith('mysql')
    ? { log: await openFileLog(join(settings.data, name)) }
    : {}
  const services = { stock: { url: stock, secret }, accounts: { url: accounts, secret } }
  const parts = { ...sellingIn(settings), ...(!isFenced && plainLock(locks)) }
  return service(
    settings,
    {
      name: 'orders',
      tables: orderTables,
      services,
      locks,
      ids: 'snowflake',
      coordinator: { name, mode, ...log },
    },
    {
      imports: [orderService(stock)],
      beans: [
        beanMethod(OrderSteps, [LeasedSnowflake], (ids) => new OrderSteps({ ...parts, ids })),
      ],
      closes,
    },
  )
}

/** A read and then a write, which is safe only under the lock and its fence. */
function sellingIn(settings: Settings): Selling {
  return { stock: 'read-then-write', checkRisk: () => sleep(settings['risk-ms']) }
}
