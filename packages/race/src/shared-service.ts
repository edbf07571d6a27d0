import type { Settings } from './file/settings.ts'
import type { RaceOptions } from './options.ts'
import { realClock } from './processes/real-clock.ts'
import { searchDeployment } from './race.ts'
import type { RaceResult } from './result.ts'
import { deploy } from './service/deploy.ts'
import { Observations } from './service/observations.ts'

/** Servers and replicas that serve several searches, one after the other. */
export interface SharedService {
  /** The file must have the service's `start`, `schema` and `keys`. Its `setup` can change the data. */
  search(settings: Settings, options: RaceOptions): Promise<RaceResult>
  close(): Promise<void>
}

/** Starts a service that is already built. `widest` is the file with the most replicas. */
export async function shareService(widest: Settings, signal: AbortSignal): Promise<SharedService> {
  const beganAt = realClock.wall()
  const observations = new Observations(widest)
  const deployment = await deploy(widest, signal, { observations })
  const initial = await deployment.stores.snapshot().catch(async (error: unknown) => {
    await deployment.close()
    throw error
  })
  return {
    async search(settings, options) {
      if (serviceOf(settings) !== serviceOf(widest) || settings.replicas > widest.replicas)
        throw new RangeError('The file needs another service than the shared one')
      await initial.restore(settings.keep)
      const replicas = deployment.replicas.slice(0, settings.replicas)
      for (const replica of replicas) if (!replica.isRunning) await replica.start()
      const addReplica = async (): Promise<void> => {
        if (deployment.replicas.length === replicas.length) await deployment.addReplica()
        replicas.push(...deployment.replicas.slice(replicas.length, replicas.length + 1))
      }
      const part = { ...deployment, replicas, addReplica }
      return searchDeployment(settings, { deployment: part, observations, beganAt }, options)
    },
    close: () => deployment.close(),
  }
}

function serviceOf({
  directory,
  start,
  env,
  schema,
  keys,
  mysql,
  redis,
  rabbitmq,
}: Settings): string {
  return JSON.stringify([directory, start, env, schema, keys, mysql, redis, rabbitmq])
}
