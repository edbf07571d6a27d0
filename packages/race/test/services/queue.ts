import { hasServer, isAvailable } from '@lockstep/servers'
import { race } from '../../src/race.ts'
import { ReapedCleanup } from '../../src/service/reaped-cleanup.ts'
import { urlOf } from '../../src/stores/address.ts'
import { findRabbitmq, startRabbitmq } from '../../src/stores/rabbitmq/throwaway.ts'

/** For the tests in which MariaDB and MySQL cannot differ. They run on one of them only. */
export const hasStores = () => hasServer('mariadb') && hasServer('redis')

export const hasRabbitmq = () =>
  isAvailable('rabbitmq', findRabbitmq() !== undefined, 'Run "apt install rabbitmq-server".')

/** A broker for several searches, since its start takes longer than most of them. */
export async function startBroker() {
  const cleanup = new ReapedCleanup()
  const context = { cleanup, signal: new AbortController().signal, timeoutMs: 300_000 }
  try {
    return { url: urlOf('amqp', await startRabbitmq(context)), stop: () => cleanup.run() }
  } catch (error) {
    await cleanup.run()
    throw error
  }
}

export const atMostOne = 'select count(*) <= 1 from orders'
export const exactly = (count) => `select count(*) = ${count} from orders`
export const allDone = "select count(*) = 0 from orders where state = 'new'"
export const paidStays =
  "select count(*) = 0 from orders join payments using (buyer) where state <> 'paid'"

export const one = (route) => [`POST /${route}/张三`]
export const two = (route) => [...one(route), `POST /${route}/李四`]

/** The file of the queue service. `worker` names its queue and its handler. */
const queueFile = (worker, file) => ({
  directory: import.meta.dirname,
  start: `"${process.execPath}" queue-service.ts ${worker}`,
  schema: 'queue.sql',
  keys: ['XGROUP CREATE sales g 0 MKSTREAM'],
  requests: two('send'),
  settleMs: 500,
  ...file,
})

export const searchQueue = (worker, file, options = {}) =>
  race(queueFile(worker, file), { replays: 2, ...options })
