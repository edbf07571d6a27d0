import { Aspect, autoProxyCreator } from '@lockstep/framework/aop'
import {
  type BeanDefinition,
  beanMethod,
  type Configuration,
  existing,
  Lifecycle,
  onMissingBean,
  Token,
} from '@lockstep/framework/ioc'
import { webMvc } from '@lockstep/framework/mvc'
import { SqlSessionFactory, SqlSessionTemplate } from '@lockstep/framework/sql-session'
import { Transactions } from '@lockstep/framework/transactions'
import { LeasedSnowflake, SqlWorkerLeases } from '@lockstep/idgen'
import { checkOptions, InvalidOptionError } from '@lockstep/process/async'
import { logObserver } from '@lockstep/process/observe'
import { Coordinator, type Mode, type Resource, type Resources, SqlFences } from '@lockstep/tx'
import { remoteService } from '@lockstep/tx/services'
import { GlobalTransactionManager } from '@lockstep/tx/transaction-manager'
import { Actions, hasActions } from './actions.ts'
import { callerBeans } from './callers.ts'
import { databaseResource, dialectOf } from './dialects.ts'
import { fenceCleanup } from './fence-cleanup.ts'
import { guardedManager } from './guarded-manager.ts'
import { JoinedOrLocal } from './joined-or-local.ts'
import { MethodLocks } from './method-locks.ts'
import { defaultModes, type DistributedServiceOptions, serviceRules } from './options.ts'
import { RemoteServices } from './remote-services.ts'
import { serviceAspect } from './service-aspect.ts'
import { createTables } from './tables.ts'

/** Stands for the tables, which must exist before anything uses the database. */
const Tables = new Token<object>('LockstepTables')

/**
 * The configuration of a service with one database. Import it into an `ApplicationContext`, and add your beans and a
 * `webServer`. When the context starts, it creates the tables and opens the coordinator.
 *
 * It brings `webMvc`, the aspect for `transactional`, `locked` and `twoPhaseAction`, and these beans: `Transactions`,
 * `SqlSessionTemplate` and `RemoteServices`; with their options also `Coordinator` and `LeasedSnowflake`. The
 * database and the locks stay open, unless the context `closes` them.
 *
 * @throws {InvalidOptionError}
 */
export function distributedService(given: DistributedServiceOptions): Configuration {
  checkOptions(given, serviceRules)
  const options = { ...given, observer: given.observer ?? logObserver() }
  const { name, database, modes = defaultModes, services = {}, locks, ids, observer } = options
  const pool = dialectOf(database).ormPool()
  const sql = new SqlSessionTemplate(new SqlSessionFactory({ environment: name, dataSource: pool }))
  const actions = new Actions(pool, sql)
  const fences = new SqlFences<object>(database as never)
  const resources = resourcesOf(options, actions, fences)
  const local = modes.includes('at')
    ? new Transactions(guardedManager(database, pool, sql))
    : sql.transactions
  const aspectOf = (transactions: Transactions<unknown>): Aspect =>
    serviceAspect({
      transactions,
      locks: new MethodLocks(locks, sql, transactions),
      actions,
      modes,
    })
  const openIds = (): Promise<LeasedSnowflake> =>
    LeasedSnowflake.open({ leases: new SqlWorkerLeases({ database }), observer })
  return {
    imports: [
      webMvc,
      { condition: onMissingBean('autoProxyCreator'), beans: [autoProxyCreator()] },
    ],
    beans: [
      beanMethod(Tables, [], () => createTables(options).then(() => ({}))),
      existing(SqlSessionTemplate, sql),
      ...transactionBeans(options, resources, local),
      ...callerBeans(options, resources),
      beanMethod(Aspect, [Transactions], aspectOf, { name: 'distributedServiceAspect' }),
      beanMethod(
        RemoteServices,
        [Transactions],
        (transactions) => new RemoteServices(transactions, Object.keys(services)),
      ),
      ...(ids === undefined ? [] : [beanMethod(LeasedSnowflake, [Tables], openIds)]),
      ...(hasActions(modes)
        ? [existing(Lifecycle, fenceCleanup(fences), { name: 'fenceCleanup' })]
        : []),
    ],
  }
}

/** The database always has its modes in its names, such as `db.xa`, so that adding a mode renames nothing. */
function resourcesOf(
  { database, modes = defaultModes, services = {}, traceContext }: DistributedServiceOptions,
  actions: Actions,
  fences: SqlFences<object>,
): Resources {
  if (Object.hasOwn(services, databaseResource))
    throw new InvalidOptionError(`'${databaseResource}' names the database, so no service can`)
  const dialect = dialectOf(database)
  const byMode: Readonly<Record<Mode, () => Resource>> = {
    xa: () => dialect.xa(),
    at: () => dialect.at(),
    tcc: () => actions.tcc(fences),
    saga: () => actions.saga(fences),
  }
  const remotes = Object.entries(services).map(
    ([name, remote]) =>
      [name, remoteService({ ...(traceContext && { traceContext }), ...remote, name })] as const,
  )
  return {
    [databaseResource]: Object.fromEntries(modes.map((mode) => [mode, byMode[mode]()])),
    ...Object.fromEntries(remotes),
  }
}

function transactionBeans(
  { database, modes = defaultModes, coordinator, observer, tracer }: DistributedServiceOptions,
  resources: Resources,
  local: Transactions<unknown>,
): readonly BeanDefinition[] {
  if (coordinator === undefined)
    return [beanMethod(Transactions, [Tables], () => new JoinedOrLocal(local))]
  const { mode = modes[0] ?? 'xa', log, ...settings } = coordinator
  if (!modes.includes(mode))
    throw new InvalidOptionError(`the coordinator's mode must be one of ${modes.join(', ')}`)
  const open = (): Promise<Coordinator<Resources>> =>
    Coordinator.open({
      ...settings,
      resources,
      log: log ?? dialectOf(database).decisionLog().open(settings.name),
      ...(observer && { observer }),
      ...(tracer && { tracer }),
    })
  return [
    beanMethod(Coordinator, [Tables], open),
    beanMethod(
      Transactions,
      [Coordinator],
      (opened) => new Transactions(new GlobalTransactionManager(opened, { mode })),
    ),
  ]
}
