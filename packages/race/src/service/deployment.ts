import type { InterruptibleClock } from '@lockstep/process'
import type { RaceResponse, RequestSettings, Settings } from '../file/settings.ts'
import type { Connection, ProxyListener } from '../proxy/connection.ts'
import type { Queues } from '../queues/queues.ts'
import type { Stores } from '../stores/stores.ts'

/** One process of the service, behind proxies of its own. */
export interface Replica {
  readonly pid: number | undefined
  readonly isRunning: boolean
  /** Its open connections to all servers. */
  readonly connections: readonly Connection[]
  /** The last lines that it printed. */
  readonly output: readonly string[]
  /** Without a listener, every command passes at once. */
  listener: Omit<ProxyListener, 'onUnreadable'> | undefined
  /** The shapes of the statements that passed without a listener, and changed no row. */
  readonly unobserved: ReadonlySet<string>
  /** Resolves once it serves HTTP and has connected through its proxy. */
  start(): Promise<void>
  /** Kills it with its descendants, and cuts its connections. */
  kill(): Promise<void>
  /** Fills in templates and cookies, and sends a request once. It never rejects, and has no timeout of its own. */
  send(request: RequestSettings, signal: AbortSignal): Promise<RaceResponse>
  /** Whether one of its threads wants the CPU, apart from compilers. Undefined where the system does not tell. */
  isComputing(): boolean | undefined
}

/** The servers with the schema and the initial keys, and the started replicas. */
export interface Deployment {
  readonly clock: InterruptibleClock
  readonly stores: Stores
  readonly queues: Queues
  readonly replicas: readonly Replica[]
  /** Adds a replica for workers, which has not started. */
  addReplica(): Promise<void>
  /** Why proxies have cut connections whose traffic they could not follow. */
  readonly unreadable: ReadonlySet<string>
  /** Sends the file's setup requests and then each request's own, and keeps their responses for `send`. It can be repeated, also for another file. `afterEach` is awaited after each request. */
  setUp(settings?: Settings, afterEach?: () => Promise<void>): Promise<void>
  /** Ends every process, and removes all data that was created. */
  close(): Promise<void>
}
