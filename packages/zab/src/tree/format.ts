import type { Message } from '@lockstep/process'
import {
  type Check,
  count,
  flag,
  isText,
  listOf,
  oneOf,
  oneOfTypes,
  optional,
  passes,
  positive,
  record,
  shortText,
  such,
  text,
  wrongIn,
} from '@lockstep/process/validation'
import { type ChecksOf, orNull, zxid } from '../core/validate.ts'
import { allPermissions, entriesMax, idLengthMax } from './acl.ts'
import { type Content, isEncoded } from './data.ts'
import type { SessionRequest, TreeRequest } from './messages.ts'
import type { TreeOperation, Write } from './operation.ts'
import { problemOfPath } from './path.ts'

/** The maximum number of writes per operation. */
export const writesMax = 1000

/** The maximum number of watches per message. */
export const watchesInMessage = 500

/** The maximum number of requests per message. */
export const requestsInMessage = 64

const name = shortText(64)
const duration = such(
  (value) => typeof value === 'number' && value >= 1 && value <= Number.MAX_SAFE_INTEGER,
  ' must be at least 1 millisecond',
)
const version = orNull(count)
const ttl = record({ ttlMs: duration })
const plainMode = oneOf('persistent', 'ephemeral', 'container')
const acl = listOf(
  record({
    scheme: oneOf('world', 'digest', 'auth', 'ip'),
    id: such(
      (id) => isText(id) && id.length <= idLengthMax,
      ` must be a string of at most ${idLengthMax} characters`,
    ),
    permissions: listOf(oneOf(...allPermissions), allPermissions.length),
  }),
  entriesMax,
)

const encoding = optional(oneOf('base64', 'null'))

const anyWrites = listOf(
  oneOfTypes({
    create: {
      path: text,
      data: text,
      encoding,
      mode: (mode) => (typeof mode === 'string' ? plainMode(mode) : ttl(mode)),
      sequential: flag,
      acl: optional(acl),
    },
    delete: { path: text, version },
    set: { path: text, data: text, encoding, version },
    'set-acl': { path: text, acl, version },
    'set-quota': {
      path: text,
      limits: orNull(record({ nodesMax: orNull(count), bytesMax: orNull(count) })),
    },
    check: { path: text, version },
  } satisfies ChecksOf<Write>),
  writesMax,
)
const oneQuota = such(
  (all) => (all as readonly Write[]).filter(({ type }) => type === 'set-quota').length <= 1,
  ' must set at most one quota',
)
const allEncoded = such(
  (all) => (all as readonly Content[]).every(isEncoded),
  ' must have data in the form of its encoding',
)
const writes: Check = (value) => anyWrites(value) ?? oneQuota(value) ?? allEncoded(value)

const path: Check = (value) => {
  const problem = typeof value === 'string' ? problemOfPath(value) : 'a path is a string'
  return problem && ` is not valid: ${problem}`
}
const page = optional(record({ after: text, limit: positive }))
const query = record({ type: oneOf('get', 'exists', 'children', 'acl', 'quota'), path, page })
const watch = record({ kind: oneOf('data', 'children', 'persistent', 'recursive'), path })
const who = record({
  // A gateway gives two digests for each credential.
  digests: listOf(text, 2 * entriesMax),
  address: orNull(name),
  isSuper: flag,
  isOutside: optional(oneOf(true)),
})
const reserved = optional(listOf(record({ path, acl: optional(acl) }), entriesMax))
const ofSession = { session: name, connection: name }

const operation = oneOfTypes({
  open: { secret: text, timeoutMs: duration, who, reserved },
  attach: { session: name, secret: text, who, timeoutMs: optional(duration) },
  close: ofSession,
  write: { ...ofSession, writes, who: optional(who) },
  read: { ...ofSession, query },
  touch: { sessions: listOf(name) },
  sync: {},
} satisfies ChecksOf<TreeOperation>)

const sessionRequest = oneOfTypes({
  write: { writes },
  read: { query, watch: flag },
  'read-latest': { query },
  sync: {},
  watch: { watch },
  rewatch: { watches: listOf(watch, watchesInMessage), since: orNull(zxid) },
  unwatch: { watch },
  close: {},
} satisfies ChecksOf<SessionRequest>)

/** Validates a session's password. */
export const secret: Check = shortText(256)
/** Validates a client's credentials. */
export const credentials: Check = listOf(
  such(
    (value) => isText(value) && /^[\w.@-]{1,64}:.{1,256}$/.test(value),
    ' must be user:password, with only letters, digits and _.@- in the user',
  ),
  entriesMax,
)

/** `turn` is a sequence number, `heard` a cumulative acknowledgement, and `again` requests a retransmission. */
const request = oneOfTypes({
  TreeConnect: { id: count, session: orNull(name), secret, timeoutMs: duration, credentials },
  TreeAsk: {
    id: count,
    connection: name,
    turn: positive,
    heard: count,
    asks: listOf(sessionRequest, requestsInMessage),
  },
  TreeListen: { id: count, connection: name, heard: count, waitMs: duration, again: flag },
} satisfies ChecksOf<TreeRequest>)

/** Whether a value from a server is an operation on the tree, without other fields. */
export function isTreeOperation(value: unknown): boolean {
  return passes(operation, value)
}

/** Whether a message of a client has all of its fields and no others. */
export function isTreeRequest(message: Message): message is TreeRequest {
  return passes(request, message)
}

/** Why a server would drop a request; `undefined` if it would not. */
export function problemOfRequest(value: SessionRequest): string | undefined {
  const found = sessionRequest(value)
  return found && wrongIn('the request', found)
}
