import { ApplicationContext, type BeanDefinition } from '@lockstep/framework/ioc'
import { Namespace, SqlSessionTemplate } from '@lockstep/framework/sql-session'
import { Transactions } from '@lockstep/framework/transactions'
import { type Mode, RecordedDecisions } from '@lockstep/tx'
import { onTestFinished } from 'vitest'
import {
  distributedService,
  type DistributedServiceOptions,
  type ServiceDatabase,
} from '../src/index.ts'

export const modes: readonly Mode[] = ['xa', 'at', 'tcc', 'saga']
export const modesAndLocal = ['local' as const, ...modes]
export const noMoney = new Error('no money')
export const fail = () => Promise.reject(noMoney)

export function memoryLog() {
  const done = async () => undefined
  const saved = { snapshot: undefined, entries: [] }
  return new RecordedDecisions({
    saved,
    newLife: () => 'first',
    append: done,
    compact: () => undefined,
    close: done,
  })
}

let services = 0

/** Starts a service whose methods run in one mode, until the end of the test. */
export async function oneService(
  database: ServiceDatabase,
  mode: Mode | 'local',
  beans: readonly BeanDefinition[],
  options: Partial<DistributedServiceOptions> = {},
) {
  const name = `one-${++services}`
  const global = mode !== 'local' && {
    modes: [...new Set<Mode>([mode, 'tcc'])],
    coordinator: { name, log: memoryLog(), recoverEveryMs: 500 },
  }
  const observer = { onEvent: () => undefined }
  const imports = [distributedService({ name, database, observer, ...global, ...options })]
  const context = new ApplicationContext({ imports, beans })
  onTestFinished(() => context.close())
  await context.refresh()
  const sql = context.getBean(SqlSessionTemplate)
  return {
    context,
    run: <Value>(work: () => Promise<Value>) => context.getBean(Transactions).run(work),
    update: (text: string) => sql.update(new Namespace('any').update('it', text), undefined),
    value: async (text: string) =>
      Object.values(
        (await sql.selectOne(new Namespace('any').select('it', text), undefined)) ?? {},
      )[0],
  }
}
