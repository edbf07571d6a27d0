import type { Message, Reply } from '@lockstep/process'
import {
  type Check,
  count,
  flag,
  isCount,
  isPlain,
  listOf,
  type Optional,
  oneOf,
  oneOfTypes,
  optional,
  passes,
  record,
  shortText,
  such,
} from '@lockstep/process/validation'
import {
  type ClientMessage,
  type ClientResult,
  type ChannelMessage,
  type Notification,
  refusalCodes,
} from './messages.ts'
import { halfMax } from './zxid.ts'

/** A message between servers. */
type FromServer = Notification | ChannelMessage

/** A check for each field of each record of a union. The compiler finds a field without a check. */
export type ChecksOf<Of extends { readonly type: string }> = {
  readonly [Type in Of['type']]: {
    readonly [Field in Exclude<keyof Extract<Of, { readonly type: Type }>, 'type'>]:
      | Check
      | Optional
  }
}

/** Also accepts `null`. */
export function orNull(check: Check): Check {
  return (value) => (value === null ? undefined : check(value))
}

const uint32 = such((value) => isCount(value) && value <= halfMax, ' must fit into 32 bits')
const name = shortText(200)
const plain = such((value) => isPlain(value), ' must be plain data')
/** The server validates such a value later, so that it can tell the client what is wrong. */
const given = such((value) => value !== undefined, ' must be given')
const code = oneOf(...refusalCodes)
export const zxid: Check = record({ epoch: uint32, counter: uint32 })

const origin = orNull(record({ server: name, request: count }))
const txns = listOf(record({ type: oneOf('txn'), zxid, op: plain, origin }))
const link = record({ from: count, to: count, number: count, received: count })

const fromServer = oneOfTypes({
  Notification: {
    standing: oneOf('looking', 'following', 'leading', 'observing'),
    round: count,
    // `founding` is the cluster ID.
    vote: orNull(record({ leader: name, epoch: uint32, zxid, founding: orNull(count) })),
    voters: listOf(name),
  },
  FollowerInfo: { link, acceptedEpoch: uint32, currentEpoch: uint32, founding: orNull(count) },
  LeaderInfo: { link, epoch: uint32, founding: count },
  AckEpoch: { link, currentEpoch: orNull(uint32), last: zxid, needsSnapshot: flag },
  Diff: { link, after: zxid },
  Trunc: { link, after: zxid },
  Snap: {
    link,
    at: record({ index: count, zxid }),
    parts: listOf(plain),
    isText: optional(oneOf(true)),
    isLast: flag,
  },
  Proposal: { link, txns },
  Inform: { link, txns },
  NewLeader: { link, epoch: uint32 },
  AckNewLeader: { link, zxid },
  UpToDate: { link, zxid },
  Ack: { link, zxid },
  Commit: { link, zxid },
  CommitOnceSynced: { link, zxid },
  Request: { link, requests: listOf(record({ request: count, op: given })) },
  Declined: { link, request: count, code },
  Unchanged: { link, request: count, after: zxid },
  Ping: { link },
  Closed: { link },
} satisfies ChecksOf<FromServer>)

const fromClient = oneOfTypes({
  Connect: { id: count },
  Write: { id: count, connection: count, op: given },
  Read: { id: count, seen: zxid, query: given },
} satisfies ChecksOf<ClientMessage>)

const clientResult = oneOfTypes({
  connected: { connection: count },
  ok: { value: () => undefined, zxid },
  refused: { code },
  unknown: {},
} satisfies ChecksOf<ClientResult>)

/** Whether a message of a server has all of its fields and no others. */
export function isFromServer(message: Message): message is FromServer {
  // Only the calls of clients have an `id`, and most messages are such calls.
  return !('id' in message) && passes(fromServer, message)
}

/** Whether a message of a client has all of its fields and no others. */
export function isFromClient(message: Message): message is ClientMessage {
  return passes(fromClient, message)
}

/** Extracts a reply's result; `undefined` if it is malformed. */
export function resultIn(reply: Reply): ClientResult | undefined {
  const { result } = reply as Reply & { readonly result?: unknown }
  return passes(clientResult, result) ? (result as ClientResult) : undefined
}
