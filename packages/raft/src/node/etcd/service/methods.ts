/** The calls that the gateway serves, by their paths in gRPC and in JSON. */
import { Codec } from '../wire/codec.ts'
import { deadlineExceeded, etcdError, StatusError } from '../wire/status.ts'
import type { Channel, Handler } from './channel.ts'
import * as concurrency from './concurrency.ts'
import { defragment } from './defragment.ts'
import * as health from './grpc-health.ts'
import { hashKv } from './hash-kv.ts'
import { KeepAlives } from './keep-alives.ts'
import type { Member } from './member.ts'
import type { Service, Waiting } from './service.ts'
import * as unary from './unary.ts'
import { type Respond, UnaryCall } from './unary-call.ts'
import { Wakeup } from './wakeup.ts'
import { WatchStream } from './watch-stream.ts'

/** A call of etcd's API. */
export interface Method {
  /** Such as `Put`. */
  readonly name: string
  readonly request: Codec
  readonly response: Codec
  readonly isStream: boolean
  /** Whether a call may last for any time, so that a member which cannot serve must end it. */
  readonly isLongLived: boolean
  open(service: Service, channel: Channel): Handler
}

type Implementation = Pick<Method, 'isStream' | 'isLongLived' | 'open'>

function unaryMethod(respond: Respond): Implementation {
  const open: Method['open'] = ({ member }, channel) => new UnaryCall(member, channel, respond)
  return { isStream: false, isLongLived: false, open }
}

/** The longest delay of a timer. */
const delayMaxMs = 2 ** 31 - 1

/** A call with one request, which waits for its one response or sends a stream of them. */
function waitingMethod(handle: Waiting<never>, responses: 'one' | 'stream'): Implementation {
  const open: Method['open'] = (service, channel) => {
    const wakeup = new Wakeup(service.watchScheduler.index)
    const respond = async (_: Member, request: never): Promise<undefined> => {
      const leftMs = channel.deadline - performance.now()
      const expire = (): void => channel.end(deadlineExceeded())
      const timer = leftMs > delayMaxMs ? undefined : setTimeout(expire, Math.max(0, leftMs))
      try {
        await handle(service, request, channel, wakeup)
      } finally {
        clearTimeout(timer)
        wakeup.watch([])
      }
    }
    const wake = (): void => wakeup.wake()
    const call = new UnaryCall(service.member, channel, respond)
    return Object.assign(call, { drained: wake, closed: wake })
  }
  return { isStream: responses === 'stream', isLongLived: true, open }
}

const watch: Implementation = {
  isStream: true,
  isLongLived: true,
  open: ({ member, watchScheduler }, channel) => new WatchStream(member, watchScheduler, channel),
}
const keepAlive: Implementation = {
  isStream: true,
  isLongLived: true,
  open: ({ member }, channel) => new KeepAlives(member, channel),
}

/** The gRPC service and method, the implementation, and the JSON paths. The default package is `etcdserverpb`. */
const table: readonly (readonly [string, Implementation, ...string[]])[] = [
  ['KV/Range', unaryMethod(unary.range), 'kv/range'],
  ['KV/Put', unaryMethod(unary.put), 'kv/put'],
  ['KV/DeleteRange', unaryMethod(unary.deleteRange), 'kv/deleterange'],
  ['KV/Txn', unaryMethod(unary.txn), 'kv/txn'],
  ['KV/Compact', unaryMethod(unary.compact), 'kv/compaction'],
  ['Watch/Watch', watch, 'watch'],
  ['Lease/LeaseGrant', unaryMethod(unary.grant), 'lease/grant'],
  ['Lease/LeaseRevoke', unaryMethod(unary.revoke), 'lease/revoke', 'kv/lease/revoke'],
  ['Lease/LeaseKeepAlive', keepAlive, 'lease/keepalive'],
  [
    'Lease/LeaseTimeToLive',
    unaryMethod(unary.timeToLive),
    'lease/timetolive',
    'kv/lease/timetolive',
  ],
  ['Lease/LeaseLeases', unaryMethod(unary.leases), 'lease/leases', 'kv/lease/leases'],
  ['Cluster/MemberList', unaryMethod(unary.memberList), 'cluster/member/list'],
  ['Maintenance/Status', unaryMethod(unary.status), 'maintenance/status'],
  ['Maintenance/Alarm', unaryMethod(unary.alarm), 'maintenance/alarm'],
  [
    'Maintenance/Defragment',
    unaryMethod((member) => defragment(member.host, member)),
    'maintenance/defragment',
  ],
  ['Auth/AuthStatus', unaryMethod(unary.authStatus), 'auth/status'],
  ['Maintenance/HashKV', unaryMethod(hashKv), 'maintenance/hashkv', 'maintenance/hash'],
  ['v3lockpb.Lock/Lock', waitingMethod(concurrency.lock, 'one'), 'lock/lock'],
  ['v3lockpb.Lock/Unlock', unaryMethod(concurrency.unlock), 'lock/unlock'],
  [
    'v3electionpb.Election/Campaign',
    waitingMethod(concurrency.campaign, 'one'),
    'election/campaign',
  ],
  ['v3electionpb.Election/Proclaim', unaryMethod(concurrency.proclaim), 'election/proclaim'],
  ['v3electionpb.Election/Leader', unaryMethod(concurrency.leader), 'election/leader'],
  [
    'v3electionpb.Election/Observe',
    waitingMethod(concurrency.observe, 'stream'),
    'election/observe',
  ],
  ['v3electionpb.Election/Resign', unaryMethod(concurrency.resign), 'election/resign'],
  ['grpc.health.v1.Health/Check', unaryMethod(health.check)],
  ['grpc.health.v1.Health/Watch', waitingMethod(health.watch, 'stream')],
]

/** Messages are named after their method, except for these. */
const stems: Readonly<Record<string, string>> = {
  'KV/Compact': 'Compaction',
  'v3electionpb.Election/Observe': 'Leader',
  'grpc.health.v1.Health/Check': 'HealthCheck',
  'grpc.health.v1.Health/Watch': 'HealthCheck',
}

const byGrpcPath = new Map<string, Method>()
const byJsonPath = new Map<string, Method>()
for (const [path, implementation, ...jsonPaths] of table) {
  const name = path.slice(path.indexOf('/') + 1)
  const stem = stems[path] ?? name
  const [request, response] = [new Codec(`${stem}Request`), new Codec(`${stem}Response`)]
  const method = { name, request, response, ...implementation }
  byGrpcPath.set(path.includes('.') ? `/${path}` : `/etcdserverpb.${path}`, method)
  for (const one of jsonPaths) byJsonPath.set(`/v3/${one}`, method).set(`/v3beta/${one}`, method)
}

/** The method at a path of gRPC, or the error that says what to do instead. */
export function grpcMethod(path: string): Method | StatusError {
  return byGrpcPath.get(path) ?? unimplemented(path)
}

/** The method at a path of the JSON gateway, or the error that says what to do instead. */
export function jsonMethod(path: string): Method | StatusError {
  const method = byJsonPath.get(path)
  if (method !== undefined || /^\/v3(beta)?\//.test(path)) return method ?? unimplemented(path)
  return new StatusError('notFound', 'Not Found')
}

const remedies: readonly (readonly [RegExp, string])[] = [
  [/auth/i, 'there are no users and roles, so admit clients by their certificates'],
  [/snapshot/i, "use 'lockstep kv snapshot save'"],
  [/member/i, "use 'lockstep kv member'"],
  [/MoveLeader|transfer-leadership/, "use 'lockstep kv transfer'"],
  [/hash/i, "use HashKV, or 'lockstep kv hash'"],
]

function unimplemented(path: string): StatusError {
  // After this error, a client with a password continues without it.
  if (/\/authenticate$/i.test(path)) return etcdError('no-auth')
  const remedy = remedies.find(([pattern]) => pattern.test(path))?.[1]
  const text = `lockstep: ${path.slice(0, 100)} is not implemented`
  return new StatusError('unimplemented', remedy === undefined ? text : `${text}: ${remedy}`)
}
