import type { Settings } from '../file/settings.ts'
import { realClock } from '../processes/real-clock.ts'
import { RenewalScripts } from '../proxy/redis/renewal.ts'
import { Queues } from '../queues/queues.ts'
import { RedisConsumers } from '../queues/redis-consumers.ts'
import { ServerIsolation } from '../stores/mysql/isolation.ts'
import { openServers, storesOf } from '../stores/servers.ts'
import type { Stores } from '../stores/stores.ts'
import type { Deployment } from './deployment.ts'
import { Observations } from './observations.ts'
import { ReapedCleanup } from './reaped-cleanup.ts'
import { type ReplicaContext, ServiceReplica } from './service-replica.ts'
import { setUp, trySetup } from './setup.ts'

const serverStartMsMax = 120_000

/**
 * Starts the servers and the replicas. If it rejects, it has removed all that it created. With `isDirect` there are no
 * proxies, and so none of the checks that rest on them.
 */
export async function deploy(
  settings: Settings,
  signal: AbortSignal,
  {
    isDirect = false,
    observations = new Observations(settings),
  }: { readonly isDirect?: boolean; readonly observations?: Observations } = {},
): Promise<Deployment> {
  signal.throwIfAborted()
  const cleanup = new ReapedCleanup()
  const failure = new AbortController()
  const { guard } = observations
  try {
    const servers = await openServers(
      settings,
      { cleanup, signal, timeoutMs: serverStartMsMax },
      failure,
    )
    const { redis } = servers
    const consumers = redis && new RedisConsumers(redis.queues, settings, realClock, signal)
    const queues = new Queues(consumers, servers.rabbitmq, realClock, failure)
    cleanup.defer(() => queues.hold())
    queues.deliverFreely(() => true)
    if (isDirect) redis?.adopt(undefined)
    if (isDirect) servers.mysql.footprint.assumeWritten(['*'])
    observations.isolation = await ServerIsolation.read(servers.mysql.address, settings.mysql)
    const context: ReplicaContext = {
      settings,
      servers,
      queues,
      cleanup,
      failure,
      isDirect,
      observations,
      renewals: new RenewalScripts(),
      checksLogins: settings.mysql !== undefined,
      signal: AbortSignal.any([signal, failure.signal, guard.signal]),
      unreadable: new Set(),
      sessions: new Map(),
    }
    const replicas: ServiceReplica[] = []
    const serverPorts = Object.values({ ...servers }).flatMap((one) => one?.address.port ?? [])
    cleanup.defer(() => guard.close())
    const addReplica = async (): Promise<void> => {
      const replica = await ServiceReplica.create(replicas.length, context)
      if (!isDirect) guard.watch(replica, serverPorts)
      replicas.push(replica)
    }
    const stores = storesOf(servers, () => failure.signal.throwIfAborted())
    await startReplicas(replicas, addReplica, stores, context)
    return {
      clock: realClock,
      stores,
      queues,
      replicas,
      addReplica,
      unreadable: context.unreadable,
      setUp: (file = settings, afterEach) =>
        setUp(replicas.slice(0, file.replicas), { ...context, settings: file, afterEach }),
      close: () => cleanup.run(),
    }
  } catch (error) {
    await cleanup.run()
    signal.throwIfAborted()
    throw error
  }
}

/** One after the other, because each may run the same migrations. */
async function startReplicas(
  replicas: readonly ServiceReplica[],
  addReplica: () => Promise<void>,
  stores: Stores,
  context: ReplicaContext,
): Promise<void> {
  while (replicas.length < context.settings.replicas) {
    const [first, second] = replicas
    if (first && !second && !context.isDirect) await trySetup(first, stores, context)
    await addReplica()
    await replicas.at(-1)?.start()
  }
}
