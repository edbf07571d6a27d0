import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { PGlite } from '@electric-sql/pglite'
import { openFileLog } from '@lockstep/tx/node'
import { openShop } from './shop.ts'

/** The shop in three embedded databases. They end with the program, so the decision log does too. */
export async function embeddedShop() {
  const startParams = [...PGlite.defaultStartParams, '-c', 'max_prepared_transactions=16']
  const orders = await PGlite.create({ startParams })
  // A copy of an empty database starts sooner than a new one.
  const loadDataDir = await orders.dumpDataDir('none')
  const stock = await PGlite.create({ startParams, loadDataDir })
  const accounts = await PGlite.create({ startParams, loadDataDir })
  const directory = await mkdtemp(join(tmpdir(), 'lockstep-shop-'))
  return {
    ...(await openShop({ orders, stock, accounts })),
    log: await openFileLog(directory),
    [Symbol.asyncDispose]: async (): Promise<void> => {
      await Promise.all([orders.close(), stock.close(), accounts.close()])
      await rm(directory, { recursive: true })
    },
  }
}
