/** A service with every part of the starter, for databases with one connection. */
import { sqlDriver } from '@lockstep/drivers'
import { type BeanDefinition, component } from '@lockstep/framework/ioc'
import { type TransactionAttributes, Transactions } from '@lockstep/framework/transactions'
import { LeasedSnowflake } from '@lockstep/idgen'
import { memoryLocks } from '@lockstep/lock'
import type { Mode } from '@lockstep/tx'
import { onTestFinished } from 'vitest'
import {
  type DistributedServiceOptions,
  idempotent,
  locked,
  Messages,
  type ServiceDatabase,
  twoPhaseAction,
} from '../src/index.ts'
import { memoryLog, oneService } from './one-service.ts'

type Work = () => Promise<unknown>

let services = 0

export async function wholeService(
  database: ServiceDatabase,
  mode: Mode | 'local',
  more: Partial<DistributedServiceOptions> = {},
  moreBeans: readonly BeanDefinition[] = [],
) {
  // An action's arguments are stored, so it finds its work by a number.
  const works: Work[] = []
  class Steps {
    async act(work: number) {
      await works[work]?.()
    }
    cancel() {}
  }
  twoPhaseAction.on(Steps, 'act', { cancel: 'cancel' })
  class Orders {
    async place(_key: string, work: Work) {
      await work()
    }
  }
  locked.on(Orders, 'place', { resource: () => name })
  idempotent.on(Orders, 'place', { key: (key: string) => key, fingerprint: () => 0 })

  const name = `whole-${++services}`
  const locks = memoryLocks()
  onTestFinished(() => locks.close())
  const broker = { publish: async (): Promise<unknown> => undefined }
  const driver = sqlDriver(database)
  const log = driver.dialect === 'mysql' && { log: memoryLog() }
  const beans = [component(Steps), component(Orders), ...moreBeans]
  const { context, update } = await oneService(database, mode, beans, {
    ...(mode !== 'local' && { coordinator: { name, ...log } }),
    tables: { orders: 'id bigint primary key' },
    ids: 'snowflake',
    idempotency: {},
    outbox: { publish: async () => void (await broker.publish()), pauseMs: 20 },
    locks,
    ...more,
  })
  await driver.query('delete from orders')
  const act = (work: Work) => context.getBean(Steps).act(works.push(work) - 1)
  const write = (id: number | bigint) => update(`insert into orders values (${id})`)
  let keys = 0
  return {
    context,
    broker,
    act,
    write,
    ids: context.getBean(LeasedSnowflake),
    insert: (id: number | bigint) => act(() => write(id)),
    place: (work: Work) => context.getBean(Orders).place(`${++keys}`, work),
    run: (work: Work, attributes?: TransactionAttributes) =>
      context.getBean(Transactions).run(work, attributes),
    send: () => context.getBean(Messages).send({ id: `${name} ${++keys}`, topic: 't', body: 1 }),
    orders: async () =>
      (await driver.query('select id from orders order by id')).rows.map(({ id }) => String(id)),
  }
}
