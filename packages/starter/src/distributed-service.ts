import { Aspect, autoProxyCreator } from '@lockstep/framework/aop'
import {
  type BeanDefinition,
  BeanError,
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
import { LeasedSnowflake } from '@lockstep/idgen'
import type { Milliseconds } from '@lockstep/process'
import { checkOptions, InvalidOptionError, messageOf, option } from '@lockstep/process/async'
import { logObserver } from '@lockstep/process/observe'
import {
  Coordinator,
  type Mode,
  Outbox,
  type RelayOptions,
  type Resource,
  type Resources,
  SqlFences,
  TxError,
} from '@lockstep/tx'
import { shareWithBarriers } from '@lockstep/tx/internal'
import type { Following } from '@lockstep/tx/orm'
import { remoteService } from '@lockstep/tx/services'
import { GlobalTransactionManager } from '@lockstep/tx/transaction-manager'
import { Actions, hasActions } from './actions.ts'
import { callerBeans } from './callers.ts'
import { cleanupOf } from './cleanup.ts'
import { databaseResource, dialectOf } from './dialects.ts'
import { guardedManager } from './guarded-manager.ts'
import { IdempotentMethods, keyReservations, keysResource } from './idempotency.ts'
import { JoinedOrGlobal } from './joined-or-global.ts'
import { JoinedOrLocal } from './joined-or-local.ts'
import { KeyTable, keyTable } from './key-table.ts'
import { Messages, messagesResource, relayOf, waitingMessages } from './messages.ts'
import { MethodLocks } from './method-locks.ts'
import { OnlyConnection } from './only-connection.ts'
import {
  atSettingsOf,
  defaultModes,
  type DistributedServiceOptions,
  serviceRules,
} from './options.ts'
import { RemoteServices } from './remote-services.ts'
import { serviceAspect } from './service-aspect.ts'
import { ServiceTemplate } from './service-template.ts'
import { atTablesOf, createTables, hasTccFences } from './tables.ts'

/** Stands for the tables, which must exist before anything uses the database. */
const Tables = new Token<object>('LockstepTables')

/** By then no request of a branch is in flight any more, and clients have stopped retrying. */
const dayMs: Milliseconds = 86_400_000

/** As in Leaf. If each millisecond began at 0, `id % 16` would put all ids of a quiet service into one shard. */
const randomStartMax = 99

/** What a service builds on its database. */
interface Parts {
  readonly pool: Following
  readonly connection: OnlyConnection
  readonly sql: SqlSessionTemplate
  readonly actions: Actions
  readonly fences: SqlFences<object>
  readonly keys: KeyTable | undefined
  readonly outbox: Outbox<object> | undefined
}

/**
 * The configuration of a service with one database. Import it into an `ApplicationContext`, and add your beans and a
 * `webServer`. When the context starts, it creates the tables and opens the coordinator.
 *
 * It brings `webMvc`, the aspect for `transactional`, `locked`, `idempotent` and `twoPhaseAction`, and these beans: `Transactions`,
 * `SqlSessionTemplate` and `RemoteServices`; with their options also `Coordinator`, `LeasedSnowflake`, `Messages` and
 * `Outbox`. The database and the locks stay open, unless the context `closes` them.
 *
 * @throws {InvalidOptionError}
 */
export function distributedService(given: DistributedServiceOptions): Configuration {
  checkOptions(given, serviceRules)
  const options = { ...given, observer: given.observer ?? logObserver() }
  const {
    name,
    database,
    modes = defaultModes,
    services = {},
    locks,
    ids,
    observer,
    tracer,
  } = options
  const parts = partsOf(options)
  const { pool, connection, sql, actions, keys } = parts
  const resources = resourcesOf(options, parts)
  shareWithBarriers(database)
  const local = modes.includes('at')
    ? new Transactions(guardedManager(options, pool, sql))
    : sql.transactions
  const aspectOf = (transactions: Transactions<unknown>): Aspect =>
    serviceAspect({
      transactions,
      locks: new MethodLocks(locks, sql, transactions),
      actions,
      keys: new IdempotentMethods(name, keys),
      tracer,
    })
  const openIds = (): Promise<LeasedSnowflake> =>
    connection.openIds({ randomStartMax, observer, ...(tracer && { tracer }) })
  return {
    imports: [
      webMvc,
      { condition: onMissingBean('autoProxyCreator'), beans: [autoProxyCreator()] },
    ],
    beans: [
      beanMethod(Tables, [], () => prepareDatabase(options).then(() => ({}))),
      existing(SqlSessionTemplate, sql),
      ...transactionBeans(options, resources, local, connection),
      ...callerBeans(options, resources),
      beanMethod(Aspect, [Transactions], aspectOf, { name: 'distributedServiceAspect' }),
      beanMethod(
        RemoteServices,
        [Transactions],
        (transactions) => new RemoteServices(transactions, Object.keys(services)),
      ),
      ...(ids === undefined ? [] : [beanMethod(LeasedSnowflake, [Tables], openIds)]),
      ...outboxBeans(options, parts),
      ...cleanupBeans(options, parts),
    ],
  }
}

/** A coordinator checks its resources when it opens, but a service may have none. */
async function prepareDatabase(options: DistributedServiceOptions): Promise<void> {
  if (options.modes?.includes('at') === true)
    await dialectOf(options.database).at().check?.().catch(refuseStart)
  await createTables(options)
}

/** A failed creation counts as `unavailable`, but no retry brings a package that is missing. */
function refuseStart(cause: unknown): never {
  if (!(cause instanceof TxError) || cause.kind !== 'invalid') throw cause
  throw new BeanError([], {
    code: 'creation-failed',
    kind: 'invalid',
    problem: `its creation failed: ${messageOf(cause)}`,
    remedy: 'the cause of this error has the stack trace',
    cause,
  })
}

function partsOf(options: DistributedServiceOptions): Parts {
  const { name, database, modes = defaultModes, idempotency, outbox, globalLockCheck } = options
  const pool = dialectOf(database).ormPool()
  const connection = new OnlyConnection(database)
  const factory = new SqlSessionFactory({ environment: name, dataSource: pool })
  const sql = new ServiceTemplate(factory, connection)
  return {
    pool,
    connection,
    sql,
    actions: new Actions(pool, sql, modes),
    fences: new SqlFences<object>(database as never, { globalLockCheck }),
    keys: idempotency && new KeyTable(database, sql),
    outbox: outbox && new Outbox<object>(database as never, { globalLockCheck }),
  }
}

function outboxBeans(
  { outbox: given = {}, observer }: DistributedServiceOptions,
  { outbox, sql }: Parts,
): readonly BeanDefinition[] {
  if (outbox === undefined) return []
  const relay = relayOf(outbox, { ...(observer && { observer }), ...(given as RelayOptions) })
  return [
    beanMethod(Outbox, [Tables], () => outbox),
    beanMethod(Messages, [Transactions], (transactions) => new Messages(outbox, sql, transactions)),
    ...(Object.keys(given).length > 0 ? [existing(Lifecycle, relay, { name: 'outboxRelay' })] : []),
  ]
}

function cleanupBeans(
  options: DistributedServiceOptions,
  { fences, keys }: Parts,
): readonly BeanDefinition[] {
  const { idempotency = {} } = options
  checkOptions(idempotency, { keepMs: option.number({ min: 1_000, max: 2 ** 40 }) })
  const { keepMs = dayMs } = idempotency
  const ofFences = cleanupOf('lockstep_fence', () => fences.removeOlderThan(dayMs))
  const ofKeys = keys && cleanupOf(keyTable, () => keys.removeOlderThan(keepMs))
  return [
    ...(hasTccFences(options) ? [existing(Lifecycle, ofFences, { name: 'fenceCleanup' })] : []),
    ...(ofKeys ? [existing(Lifecycle, ofKeys, { name: 'keyCleanup' })] : []),
  ]
}

/** The database always has its modes in its names, such as `db.xa`, so that adding a mode renames nothing. */
function resourcesOf(
  options: DistributedServiceOptions,
  { pool, actions, fences, keys, outbox }: Parts,
): Resources {
  const { database, modes = defaultModes, services = {}, traceContext } = options
  if (Object.hasOwn(services, databaseResource))
    throw new InvalidOptionError(`'${databaseResource}' names the database, so no service can`)
  const dialect = dialectOf(database, atSettingsOf(options))
  const byMode: Readonly<Record<Mode, () => Resource>> = {
    xa: () => dialect.xa(),
    at: () => dialect.at(atTablesOf(options)),
    tcc: () => actions.tcc(fences),
    saga: () => actions.saga(fences),
  }
  const remotes = Object.entries(services).map(
    ([name, remote]) =>
      [name, remoteService({ ...(traceContext && { traceContext }), ...remote, name })] as const,
  )
  return {
    [databaseResource]: Object.fromEntries(modes.map((mode) => [mode, byMode[mode]()])),
    ...(keys && hasActions(modes) && { [keysResource]: keyReservations(keys, pool, fences) }),
    ...(outbox && hasTccFences(options) && { [messagesResource]: waitingMessages(outbox, fences) }),
    ...Object.fromEntries(remotes),
  }
}

function transactionBeans(
  { database, modes = defaultModes, coordinator, observer, tracer }: DistributedServiceOptions,
  resources: Resources,
  local: Transactions<unknown>,
  connection: OnlyConnection,
): readonly BeanDefinition[] {
  if (coordinator === undefined)
    return [beanMethod(Transactions, [Tables], () => new JoinedOrLocal(local, connection))]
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
      (opened) =>
        new JoinedOrGlobal(
          new GlobalTransactionManager(opened, { mode, enforcesReadOnly: true }),
          connection,
        ),
    ),
  ]
}
