/** Starts the shop. `--help` lists the flags. */
import program from 'node:process'
import type { ApplicationContext } from '@lockstep/framework/ioc'
import { registerShutdownHook, WebServer } from '@lockstep/framework/node'
import { messageOf } from '@lockstep/process/async'
import * as services from './services.ts'
import { type Settings, settingsOf } from './settings.ts'
import { removeFence } from './without-fence.ts'

const running: ApplicationContext[] = []

/** Starts a service, and returns its address. */
async function start(name: string, opening: Promise<ApplicationContext>): Promise<string> {
  const context = await opening
  await context.refresh()
  running.push(context)
  const url = `http://127.0.0.1:${context.getBean(WebServer).port}`
  console.info(`${name}: ${url}`)
  return url
}

/** The order service stops first, because it needs the others to end its transactions. */
async function close(): Promise<void> {
  for (const context of running.splice(0).toReversed()) await context.close()
}

async function run(settings: Settings): Promise<void> {
  const { only, isFenced } = settings
  if (!isFenced) removeFence()
  if (only === 'stock') await start(only, services.stock(settings))
  else if (only === 'accounts') await start(only, services.accounts(settings))
  else {
    const inner = { ...settings, port: 0 }
    const stock = settings.stock ?? (await start('stock', services.stock(inner)))
    const accounts = settings.accounts ?? (await start('accounts', services.accounts(inner)))
    await start('orders, with the page', services.orders(settings, stock, accounts))
  }
  registerShutdownHook({ close })
}

try {
  const settings = settingsOf(program.argv.slice(2), program.env['SHOP_SECRET'])
  if (typeof settings === 'string') console.info(settings)
  else await run(settings)
} catch (error) {
  console.error(`The shop did not start: ${messageOf(error)}`)
  await close()
  program.exit(1)
}
