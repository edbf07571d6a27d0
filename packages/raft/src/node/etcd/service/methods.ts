/** The calls that the gateway serves, by their paths in gRPC and in JSON. */
import { Codec } from '../wire/codec.ts'
import { etcdError, invalid, StatusError } from '../wire/status.ts'
import type { Channel, Handler } from './channel.ts'
import { KeepAlives } from './keep-alives.ts'
import type { Member } from './member.ts'
import * as unary from './unary.ts'
import { WatchStream } from './watch-stream.ts'
import type { WatchScheduler } from './watch-scheduler.ts'

/** The state shared by all calls of one gateway. */
export interface Service {
  readonly member: Member
  readonly watchScheduler: WatchScheduler
}

/** A call of etcd's API. */
export interface Method {
  /** Such as `Put`. */
  readonly name: string
  readonly request: Codec
  readonly response: Codec
  readonly isStream: boolean
  open(service: Service, channel: Channel): Handler
}

type Implementation = Pick<Method, 'isStream' | 'open'>

/** `handle` returns `undefined` if it has sent the response itself. */
function unaryMethod(
  handle: (member: Member, request: never, channel: Channel) => Promise<object | undefined>,
): Implementation {
  const open: Method['open'] = ({ member }, channel) => {
    const requests: never[] = []
    const respond = async (): Promise<void> => {
      const response = await handle(member, requests[0] as never, channel)
      if (response !== undefined) channel.send(response)
      channel.end()
    }
    return {
      receive: (request) => {
        if (requests.push(request) > 1) throw invalid('the call takes one request, and got more')
      },
      finished: () => {
        if (requests.length === 0) throw invalid('the call takes one request, and got none')
        respond().catch((error: unknown) => channel.end(error))
      },
    }
  }
  return { isStream: false, open }
}

const watch: Implementation = {
  isStream: true,
  open: ({ member, watchScheduler }, channel) => new WatchStream(member, watchScheduler, channel),
}
const keepAlive: Implementation = {
  isStream: true,
  open: ({ member }, channel) => new KeepAlives(member, channel),
}

/** The gRPC service and method, the implementation, and the JSON paths. */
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
  ['Auth/AuthStatus', unaryMethod(unary.authStatus), 'auth/status'],
]

const byGrpcPath = new Map<string, Method>()
const byJsonPath = new Map<string, Method>()
for (const [path, implementation, ...jsonPaths] of table) {
  const name = path.slice(path.indexOf('/') + 1)
  // etcd names the messages after their method, with one exception.
  const stem = name === 'Compact' ? 'Compaction' : name
  const [request, response] = [new Codec(`${stem}Request`), new Codec(`${stem}Response`)]
  const method = { name, request, response, ...implementation }
  byGrpcPath.set(`/etcdserverpb.${path}`, method)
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
  [/defragment/i, 'a compaction frees the space at once'],
  [/hash/i, "'lockstep kv status' shows how far each member has got"],
  [/lock|election/i, "use your client's own locks and elections, or 'lockstep lock'"],
]

function unimplemented(path: string): StatusError {
  // After this error, a client with a password continues without it.
  if (/\/authenticate$/i.test(path)) return etcdError('no-auth')
  const remedy = remedies.find(([pattern]) => pattern.test(path))?.[1]
  const text = `lockstep: ${path.slice(0, 100)} is not implemented`
  return new StatusError('unimplemented', remedy === undefined ? text : `${text}: ${remedy}`)
}
