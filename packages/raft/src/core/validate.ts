import type { Message, NodeId, Reply } from '@lockstep/process'
import {
  type Check,
  count,
  depthMax,
  type Fields,
  flag,
  hasFields,
  isCount,
  isPlain,
  isPositive,
  isRecord,
  type KnownFields,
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
  where,
  wrongIn,
} from '@lockstep/process/validation'
import type { Format } from './format.ts'
import { replicaLimits } from './limits.ts'
import type {
  ClientMessage,
  ClientReply,
  ClientResult,
  PeerMessage,
  ToNode,
  VersionMessage,
} from './messages.ts'
import { hasDefaultPieces, slicePieces } from './snapshot/snapshot-payload.ts'
import type { VoterDisk } from './lost-disk/voter-disk.ts'

/** The maximum number of members, and of steps in a change. */
const membersMax = 1000

const name = shortText(200)
const address = shortText(300)
/** A value that the machine's format validates. */
const opaque: Check = () => undefined

const nameList = listOf(name, membersMax)
const names: Check = (value) =>
  nameList(value) ??
  (new Set(value as readonly NodeId[]).size === (value as readonly NodeId[]).length
    ? undefined
    : ' must name each node once')

/** A configuration in which each node has one role. An outgoing voter may also be a learner. */
const configuration = where(
  record({
    voters: names,
    outgoing: names,
    learners: names,
    addresses: listOf(record({ id: name, address }), 2 * membersMax),
    // `founding` is the cluster ID.
    founding: optional(positive),
  }),
  ({ voters, learners }) => {
    const learning = new Set(learners as readonly NodeId[])
    return !(voters as readonly NodeId[]).some((id) => learning.has(id))
  },
  '.voters must not name a learner',
)

const configure = record({
  type: opaque,
  configuration,
  limits: optional(replicaLimits),
  recoveredAt: optional(count),
})

const member: KnownFields = { id: name }
const newMember: KnownFields = { id: name, address: optional(address) }
const change = record({
  steps: listOf(
    oneOfTypes({
      'add-voter': newMember,
      'add-learner': newMember,
      promote: member,
      demote: member,
      remove: member,
    }),
    membersMax,
  ),
  mode: optional(oneOf('auto', 'simple', 'joint')),
  force: optional(flag),
})

const session = such(
  isSession,
  ' must have client, seq and received, all whole numbers, with received below seq',
)

const sessionState = where(
  record({
    received: count,
    results: listOf(record({ seq: count, value: opaque, bytes: optional(count) })),
    used: positive,
    at: count,
  }),
  ({ received, results }) => {
    let before = received as number
    return (results as readonly { seq: number }[]).every(({ seq }) => {
      const isNext = seq > before
      before = seq
      return isNext
    })
  },
  '.results must be in their order',
)

const fromClients: Readonly<Record<ClientMessage['type'], KnownFields>> = {
  OpenSession: { id: count, after: optional(positive) },
  ClientRequest: { id: count, session, op: opaque, founding: optional(positive) },
  ClientRead: { id: count, op: opaque, from: oneOf('any', 'stale') },
  TransferLeadership: { id: count, to: name },
  ChangeMembership: { id: count, change },
  Members: { id: count },
  ForgetLeader: { id: count },
}

const candidacy: KnownFields = {
  term: positive,
  lastIndex: count,
  lastTerm: count,
  founding: optional(positive),
  founders: optional(names),
}
const disks: readonly VoterDisk[] = ['log', 'founder', 'blank']
const disk = optional(oneOf(...disks))
const readIndex: KnownFields = { term: positive, incarnation: positive, batch: positive }
const chunk = record({
  type: opaque,
  term: positive,
  index: positive,
  lastTerm: positive,
  configuration,
  time: count,
  limits: optional(replicaLimits),
  offset: count,
  pieces: listOf(opaque),
  sessions: listOf(record({ session: positive, uses: sessionState })),
  text: optional(count),
  done: flag,
  checksum: count,
  until: optional(positive),
  disk: optional(positive),
})

const success = record({ type: opaque, term: positive, success: oneOf(true), match: count })
const failure = record({
  type: opaque,
  term: positive,
  success: oneOf(false),
  rejected: count,
  hintIndex: count,
  hintTerm: count,
  isBlank: optional(flag),
})

const fromPeers: Readonly<
  Record<Exclude<(PeerMessage | VersionMessage)['type'], 'AppendEntries'>, KnownFields | Check>
> = {
  RequestPreVote: candidacy,
  PreVote: { term: count, granted: flag, disk },
  RequestVote: { ...candidacy, isTransfer: optional(flag) },
  Vote: { term: positive, granted: flag, disk, version: optional(positive) },
  TimeoutNow: { term: positive, founding: optional(positive) },
  AppendResult: (value) =>
    (value as Fields)['success'] === true ? success(value) : failure(value),
  InstallSnapshot: where(
    chunk,
    ({ term, lastTerm }) => (lastTerm as number) <= (term as number),
    '.lastTerm must not be above term',
  ),
  SnapshotResult: { term: positive, index: positive, received: count },
  ConfirmLeader: { term: positive, round: positive, founding: optional(positive) },
  LeaderConfirmed: { term: positive, round: count },
  ReadIndex: { ...readIndex, confirms: optional(flag) },
  ReadIndexResult: { ...readIndex, index: count },
  RequestVersion: {},
  Version: { version: positive },
}

const request = oneOfTypes(fromClients)
const peerMessage = oneOfTypes(fromPeers)

const results: Readonly<Record<ClientResult['type'], KnownFields>> = {
  opened: { session: positive, founding: optional(positive), idleMs: optional(count) },
  applied: { value: opaque },
  'not-leader': {
    leader: (value) => (value === null ? undefined : name(value)),
    address: optional(address),
  },
  transferring: { to: name },
  changed: { configuration },
  'change-refused': { code: text, text },
  members: { configuration, committed: flag },
  'unknown-member': {},
  'leader-forgotten': {},
  'forget-refused': { code: text, text },
  'too-large': { bytes: count, bytesMax: count },
  malformed: { text },
  overloaded: {},
  deposed: {},
  'session-expired': {},
  superseded: {},
}
const result = oneOfTypes(results)

/**
 * Whether an incoming message is complete, self-consistent and free of unknown fields, so that the node can
 * safely forward and persist any of it.
 */
export function isWellFormed(message: Message, format: Format): message is ToNode {
  const m: unknown = message
  if (!isRecord(m)) return false
  if (m['type'] === 'AppendEntries') return isAppendEntries(m, format)
  if (isOperation(m, format) || isSuccess(m)) return true
  if (isFromClient(m)) return validateRequest(m, format) === undefined
  return passes(peerMessage, m) && (m['type'] !== 'InstallSnapshot' || hasPieces(m, format))
}

/** The validation error of a client's request, as the end of a sentence; `undefined` if it is valid. */
export function validateRequest(message: unknown, format: Format): string | undefined {
  const problem = request(message)
  if (problem !== undefined) return problem
  const { type, op } = message as Fields
  if (type === 'ClientRequest') return validateCommand(op, format)
  return type === 'ClientRead' ? validateQuery(op, format) : undefined
}

/** The error response to a malformed request; `undefined` if it is not a client's, or has no request ID. */
export function refusalOf(message: unknown, format: Format): ClientReply | undefined {
  if (!isRecord(message) || !isFromClient(message) || !isCount(message['id'])) return undefined
  const problem = wrongIn('the request', validateRequest(message, format) ?? '')
  return { type: 'ClientReply', re: message['id'], result: { type: 'malformed', text: problem } }
}

/** The validation error of a command, as the end of a sentence; `undefined` if it is valid. */
export function validateCommand(command: unknown, format: Format): string | undefined {
  if (!isPlainFor(format, command)) return notPlain
  return format.isCommand(command) ? undefined : format.explain(command)
}

/** The validation error of a query, as the end of a sentence; `undefined` if it is valid. */
export function validateQuery(query: unknown, format: Format): string | undefined {
  if (query !== undefined && !isPlainFor(format, query)) return notPlain
  return format.isQuery(query) ? undefined : format.explain(query)
}

/** Whether a value is plain data, or the format checks that itself. */
function isPlainFor(format: Format, value: unknown): boolean {
  return format.isStrict || isPlain(value)
}

const notPlain = ` must be plain data that JSON can represent, in well-formed Unicode, at most ${depthMax} levels deep`

/** Extracts a reply's result; `undefined` if it is malformed. */
export function resultIn(reply: Reply, format: Format): ClientResult | undefined {
  const { result: given } = reply as Reply & { readonly result?: unknown }
  if (!isApplied(given) && !passes(result, given)) return undefined
  const known = given as ClientResult
  return known.type !== 'applied' || isResult(known.value, format) ? known : undefined
}

/** A fast path for the most frequent result. */
function isApplied(given: unknown): boolean {
  return isRecord(given) && given['type'] === 'applied' && 'value' in given && hasFields(given, 2)
}

function isResult(value: unknown, format: Format): boolean {
  return (value === undefined || isPlainFor(format, value)) && format.isResult(value)
}

function hasPieces({ pieces, sessions, text: hash }: Fields, format: Format): boolean {
  if (hash !== undefined) {
    const areSlices = (pieces as readonly unknown[]).every((one) => slicePieces.isPiece(one))
    return hasDefaultPieces(format) && areSlices && (sessions as readonly unknown[]).length === 0
  }
  const saved = sessions as readonly { uses: { results: readonly { value: unknown }[] } }[]
  return (
    (pieces as readonly unknown[]).every(
      (one) => isPlainFor(format, one) && format.pieces.isPiece(one),
    ) &&
    saved.every(({ uses: { results: kept } }) => kept.every(({ value }) => isResult(value, format)))
  )
}

/** A fast path for the most frequent client request. */
function isOperation(m: Fields, format: Format): boolean {
  const { type, id, session: given, op, founding } = m
  if (type !== 'ClientRequest' || !isCount(id) || !isSession(given)) return false
  return hasFields(m, isPositive(founding) ? 5 : 4) && validateCommand(op, format) === undefined
}

/** A fast path for the most frequent follower response. */
function isSuccess(m: Fields): boolean {
  const { type, term, success: succeeded, match } = m
  return (
    type === 'AppendResult' &&
    succeeded === true &&
    isPositive(term) &&
    isCount(match) &&
    hasFields(m, 4)
  )
}

/** Hand-written, because every entry of every follower passes through here. */
function isAppendEntries(m: Fields, format: Format): boolean {
  const { term, prevIndex, prevTerm, entries, commit, founding, until, disk: admitted } = m
  if (founding !== undefined && !isPositive(founding)) return false
  if (until !== undefined && !isPositive(until)) return false
  if (admitted !== undefined && !isPositive(admitted)) return false
  if (!isPositive(term) || !isCount(prevIndex) || !isCount(prevTerm) || !isCount(commit))
    return false
  if (
    prevTerm > term ||
    !Array.isArray(entries) ||
    !hasFields(m, 6 + Number('founding' in m) + Number('until' in m) + Number('disk' in m))
  )
    return false
  let index = prevIndex
  let before = prevTerm
  let timeBefore = 0
  for (const entry of entries as readonly unknown[]) {
    if (!isRecord(entry) || entry['type'] !== 'entry' || entry['index'] !== ++index) return false
    const entryTerm = entry['term']
    if (!isPositive(entryTerm) || entryTerm < before || entryTerm > term) return false
    if (!isEntryCommand(entry['command'], format)) return false
    const time = entry['time']
    if (!isCount(time) || time < timeBefore || !hasFields(entry, 5)) return false
    before = entryTerm
    timeBefore = time
  }
  return true
}

function isEntryCommand(command: unknown, format: Format): boolean {
  if (!isRecord(command)) return false
  switch (command['type']) {
    case 'noop':
    case 'tick':
    case 'open':
      return hasFields(command, 1)
    case 'configure':
      return passes(configure, command)
    case 'limits':
      return hasFields(command, 2) && passes(replicaLimits, command['limits'])
    case 'operate':
      return (
        hasFields(command, 3) &&
        isSession(command['session']) &&
        validateCommand(command['op'], format) === undefined
      )
    default:
      return false
  }
}

function isSession(value: unknown): boolean {
  if (!isRecord(value) || !isCount(value['client']) || !hasFields(value, 3)) return false
  const { seq, received } = value
  return isPositive(seq) && isCount(received) && received < seq
}

/** Whether a message is one that clients send. */
function isFromClient({ type }: { readonly type?: unknown }): boolean {
  return type === 'ClientRequest' || (typeof type === 'string' && Object.hasOwn(fromClients, type))
}

/** Whether a message is one that nodes send each other. */
export function isForPeer(message: ToNode): message is PeerMessage | VersionMessage {
  return !isFromClient(message)
}
