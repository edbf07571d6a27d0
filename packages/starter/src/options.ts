import type { MysqlPool, PgliteClient, PostgresPool } from '@lockstep/drivers'
import type { Locks } from '@lockstep/lock'
import type { Milliseconds } from '@lockstep/process'
import { option, type OptionRules } from '@lockstep/process/async'
import { lenient } from '@lockstep/process/internal'
import type { Observer } from '@lockstep/process/observe'
import type {
  AtOptions,
  CoordinatorOptions,
  DecisionLog,
  GlobalLockOptions,
  Mode,
  RelayOptions,
  Resources,
  Tracer,
} from '@lockstep/tx'
import type { RemoteServiceOptions, Secrets, TraceContext } from '@lockstep/tx/services'

/** A `Pool` of `pg` or `mysql2/promise`, or a PGlite. */
export type ServiceDatabase = PostgresPool | PgliteClient | (MysqlPool & { readonly pool: object })

/** The coordinator of a service that begins global transactions. */
export interface CoordinatorSettings
  extends Pick<
    CoordinatorOptions<Resources>,
    'name' | 'recoverEveryMs' | 'patienceMs' | 'unfinishedMax'
  > {
  /** Default: a `PostgresLog` in the service's database. MySQL needs another one, such as `openFileLog`. */
  readonly log?: DecisionLog
  /** The mode of methods that name none. Default: the first of the service's `modes`. */
  readonly mode?: Mode
}

/** The options that determine a service's tables. */
export interface TableOptions {
  /** The service's own database. Two services cannot share one if they fence the same lock. */
  readonly database: ServiceDatabase
  /** The modes in which the database takes part. Default: only `xa`. */
  readonly modes?: readonly Mode[]
  /**
   * The application's tables, which are the only ones that AT touches. Give their names, or their columns by name to
   * have them created too: `{ stock: 'item varchar(64) primary key, amount integer' }`.
   */
  readonly tables?: readonly string[] | Readonly<Record<string, string>>
  /**
   * Defines a `LeasedSnowflake` bean, which leases its worker id in this database. Each millisecond's sequence starts
   * at a random number below 100, so that `id % 16` fills all shards.
   */
  readonly ids?: 'snowflake'
  /** Allows `idempotent` methods. Their keys are kept for at least `keepMs`, by default a day. */
  readonly idempotency?: { readonly keepMs?: Milliseconds }
  /** Defines the beans `Messages` and `Outbox`, and runs a relay with these options. With `{}`, another process must. */
  readonly outbox?: Omit<RelayOptions, 'signal'> | Readonly<Record<string, never>>
  /** Lets the service begin global transactions. Without it, its own transactions are local. */
  readonly coordinator?: CoordinatorSettings
}

/** The options that a service passes on to its AT resource. */
export type AtSettings = Omit<AtOptions, 'clock'>

/** Options of `distributedService`. */
export interface DistributedServiceOptions
  extends TableOptions,
    GlobalLockOptions,
    Pick<AtOptions, 'lockWaitMs' | 'dirtyWriteCheck'> {
  /** The same in all replicas, and different from that of every other service. It must never change. */
  readonly name: string
  /** The coordinators whose transactions it joins, with their secrets: `{ 'orders-*': secret }`. */
  readonly callers?: Secrets
  /** The services that it calls through `RemoteServices`, by their names. */
  readonly services?: Readonly<Record<string, Omit<RemoteServiceOptions, 'name'>>>
  /** The locks of `locked` methods. A service that only receives its callers' tokens needs none. */
  readonly locks?: Locks
  /** Default: `logObserver()`. The locks take their own. */
  readonly observer?: Observer
  /** An OpenTelemetry tracer. */
  readonly tracer?: Tracer
  /** The module `@opentelemetry/api`, which lets a trace span the services. */
  readonly traceContext?: TraceContext
}

const allModes: readonly unknown[] = ['xa', 'at', 'tcc', 'saga']

export const defaultModes: readonly Mode[] = ['xa']

export const tableRules: OptionRules<TableOptions> = {
  database: option.required(option.having('query')),
  modes: (modes) =>
    modes === undefined ||
    (Array.isArray(modes) && modes.length > 0 && modes.every((one) => allModes.includes(one)))
      ? undefined
      : `a list of some of ${allModes.join(', ')}`,
  tables: (tables = []) =>
    isObject(tables) && Object.values(tables).every((one) => typeof one === 'string')
      ? undefined
      : 'a list of names, or columns by name',
  ids: option.oneOf('snowflake'),
  idempotency: objectRule,
  outbox: objectRule,
  coordinator: objectRule,
}

/** Earlier releases ignored these, so a wrong value causes only a warning. */
const atRules = {
  lockWaitMs: lenient(option.duration({ min: 0, max: Number.POSITIVE_INFINITY })),
  dirtyWriteCheck: lenient(option.oneOf('columns', 'rows')),
}

/** The valid options for the AT resource. */
export function atSettingsOf({
  globalLockCheck,
  lockWaitMs,
  dirtyWriteCheck,
}: AtSettings): AtSettings {
  const isWait = lockWaitMs !== undefined && atRules.lockWaitMs(lockWaitMs) === undefined
  return {
    globalLockCheck,
    ...(isWait && { lockWaitMs }),
    ...(dirtyWriteCheck === 'rows' && { dirtyWriteCheck }),
  }
}

export const serviceRules: OptionRules<DistributedServiceOptions> = {
  ...tableRules,
  name: option.required(option.text),
  globalLockCheck: option.oneOf('conditions', 'keys'),
  ...atRules,
  callers: objectRule,
  services: objectRule,
  locks: option.having('acquire'),
  observer: objectRule,
  tracer: option.having('startActiveSpan'),
  traceContext: option.any,
}

function objectRule(value: unknown): string | undefined {
  return value === undefined || isObject(value) ? undefined : 'an object'
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null
}
