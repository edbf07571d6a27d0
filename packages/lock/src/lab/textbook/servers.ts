import { nodeIds, type ServerDefinition } from '@lockstep/sim'
import type { LockLabConfig } from '../config.ts'
import { databaseId, replicaId } from '../participants.ts'
import { SeatDatabase, soundSeats } from '../seat-database.ts'
import { sentinelId } from './commands.ts'
import { PlainOffice } from './plain-office.ts'
import { PlainRedis } from './plain-redis.ts'
import { Sentinel } from './sentinel.ts'

/** Short, so that a lesson's failover fits within a lock's TTL. */
const downAfterMs = 120

function service(id: string, build: ServerDefinition['build']): ServerDefinition {
  return { id, is: 'service', build }
}

/** The participants of the textbook's Redis lock, in place of the library's. */
export function textbookServers(nodes: number, config: LockLabConfig): readonly ServerDefinition[] {
  const office: ServerDefinition['build'] = (context) => new PlainOffice(context, config)
  const failover = [
    service(replicaId, (context) => new PlainRedis(context, false, 'redis')),
    service(sentinelId, (context) => new Sentinel(context, 'redis', replicaId, downAfterMs)),
  ]
  return [
    ...nodeIds(nodes).map((id) => ({ id, build: office })),
    service(
      'redis',
      (context) => new PlainRedis(context, true, config.hasReplica ? replicaId : undefined),
    ),
    ...(config.hasReplica ? failover : []),
    service(
      databaseId,
      (context) => new SeatDatabase(context, { ...soundSeats, mayPass: () => true }),
    ),
  ]
}
