/** Formats requests and replies for the playground. */
import { type Zxid, zxidHex, zxidText } from '../../../core/zxid.ts'
import type { SessionId } from '../../../tree/znode.ts'
import { parseZxid, type Reply } from '../wire/replies.ts'
import type { Request } from '../wire/requests.ts'

/** The id of a session as ZooKeeper's clients print it. */
export function sessionHex(session: SessionId): string {
  return zxidHex(parseZxid(session))
}

/** Data and credentials are left out, because an ACL may protect them. */
export function requestText(request: Request): string {
  if ('ops' in request) return `${request.type} of ${request.ops.length}`
  if (!('path' in request)) return request.type
  return `${request.type} ${request.path}${'watch' in request && request.watch ? ' (watch)' : ''}`
}

/** A request that became a transaction has its zxid, by which the logs show it. */
export function outcomeText({ error, parts }: Reply, txn: Zxid | undefined): string {
  const outcome = error ?? parts?.find((part) => part.error !== undefined)?.error ?? 'ok'
  return txn === undefined ? outcome : `${outcome}, zxid ${zxidText(txn)}`
}
