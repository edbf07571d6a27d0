/** The requests that a server answers without its leader. */
import { unreachable } from '@lockstep/process'
import type { TreeMachine } from '../../../tree/machine.ts'
import { root } from '../../../tree/path.ts'
import type { ClientPortSettings } from '../settings.ts'
import type { Reply } from '../wire/replies.ts'
import type { Connect, Request } from '../wire/requests.ts'
import type { Attached, Connection } from './connection.ts'
import { multiReadBytesMax, read, readAll, refuseReconfig } from './reads.ts'
import type { Watching } from './watching.ts'
import type { WriteRequest } from './writes.ts'

/** A request that goes to the leader. */
export type Forwarded = WriteRequest | Connect | { readonly type: 'sync' | 'closeSession' }

const forwarded = new Set<string>([
  'connect',
  'create',
  'create2',
  'createContainer',
  'createTTL',
  'delete',
  'setData',
  'setACL',
  'multi',
  'sync',
  'closeSession',
] satisfies Forwarded['type'][])

export function isForwarded(
  request: Request | Connect,
): request is Forwarded & (Request | Connect) {
  return forwarded.has(request.type)
}

/** How a request ended at this server. */
export interface Served {
  readonly reply: Reply
  /** Why it failed, if the log should say so. */
  readonly why?: string
  /** Whether the connection closes after the reply. */
  readonly closes?: boolean
}

/** What a server answers from. */
export interface Sources {
  readonly machine: TreeMachine
  readonly watching: Watching
  readonly settings: ClientPortSettings
}

const noRoom: Served = {
  reply: { error: 'BadArguments' },
  why: 'the server has watchesMax watches',
}

const tooLarge: Served = {
  reply: { error: 'BadArguments' },
  why: `the reply to a multiRead has at most ${multiReadBytesMax} bytes`,
}

export function serve(
  request: Exclude<Request, Forwarded>,
  connection: Connection,
  { machine: { tree, config }, watching, settings }: Sources,
): Served {
  const { credentials } = connection
  const reader = { tree, who: credentials.who, session: (connection.attached as Attached).session }
  switch (request.type) {
    case 'exists':
    case 'getData':
    case 'getChildren':
    case 'getChildren2':
    case 'getACL':
    case 'getEphemerals':
    case 'getAllChildrenNumber': {
      const { type, path, watch } = request
      const reply = read(request, reader)
      // Only `exists` watches a znode that is missing.
      if (!watch || (reply.error !== undefined && type !== 'exists')) return { reply }
      const kind = type === 'exists' || type === 'getData' ? 'data' : 'children'
      return watching.add(connection, kind, path || root) ? { reply } : noRoom
    }
    case 'multiRead': {
      const reply = readAll(request.ops, reader)
      return reply === undefined ? tooLarge : { reply }
    }
    case 'addWatch':
    case 'checkWatches':
    case 'removeWatches': {
      const reply = watching.change(connection, request)
      return reply === undefined ? noRoom : { reply }
    }
    case 'setWatches':
      // Clients ignore the reply. They would wait for events that never come.
      return watching.resume(connection, request, tree)
        ? { reply: {} }
        : { ...noRoom, closes: true }
    case 'auth': {
      const supers = [settings.superDigest, config.superDigest]
      if (credentials.add(request.scheme, request.credential, supers)) return { reply: {} }
      return ending(
        'AuthFailed',
        'the schemes are digest and ip, with at most 16 short credentials',
      )
    }
    case 'whoAmI':
      return { reply: { identities: credentials.identities } }
    case 'reconfig':
      return { reply: refuseReconfig(request, reader, settings.reconfigEnabled) }
    case 'ping':
      return { reply: {} }
    case 'sasl':
      return ending('AuthFailed', 'SASL is not supported')
    case 'unknown':
      return ending('Unimplemented', request.why)
    case 'malformed':
      return ending('MarshallingError', request.why)
    default:
      return unreachable(request)
  }
}

function ending(error: NonNullable<Reply['error']>, why: string): Served {
  return { reply: { error }, why, closes: true }
}
