/** The calls that have one request and one response. */
import { randomInt } from 'node:crypto'
import type { Milliseconds } from '@lockstep/process'
import { wrongIn } from '@lockstep/process/validation'
import { readIn, type TxnStep, type TxnStepResult } from '../../../store/operation.ts'
import { operation } from '../../../store/well-formed.ts'
import type {
  AlarmRequest,
  DeleteRangeRequest,
  Int64,
  LeaseRequest,
  PutRequest,
  RangeRequest,
  TxnRequest,
} from '../wire/requests.ts'
import { etcdError, invalid, StatusError } from '../wire/status.ts'
import { etcdBytesOfText } from '../wire/text.ts'
import type { Caller, Channel } from './channel.ts'
import type { Member } from './member.ts'
import {
  countOf,
  deleteOf,
  isSerializable,
  leaseOf,
  numberMax,
  putOf,
  rangeOf,
  txnOf,
  validated,
} from './operations.ts'
import { valueOf } from './outcomes.ts'
import { responseOf } from './responses.ts'

/** The version of etcd that the gateway claims. From this one on, Kubernetes relies on progress requests. */
export const etcdVersion = '3.5.13'

/** The shortest lease of etcd with its default timeouts, and one second more than its longest. */
const ttlMinSeconds = 2
const ttlBeyondSeconds = 9e9 + 1

const noSpace = 1

/** Handles a request, or throws a `StatusError`. */
export type Unary<Request> = (member: Member, request: Request, caller: Caller) => Promise<object>

export async function range(
  member: Member,
  request: RangeRequest,
  channel: Channel,
): Promise<object | undefined> {
  const op = validated(rangeOf(request))
  await member.awaitReadable(request.serializable)
  const result = valueOf(await member.reads.query(op, channel))
  if (result.next === undefined) return responseOf(result, member.header(result.revision))
  await member.longRanges.send(op, channel)
  return undefined
}

export const put: Unary<PutRequest> = (member, request, caller) =>
  write(member, putOf(request), caller)

export const deleteRange: Unary<DeleteRangeRequest> = (member, request, caller) =>
  write(member, deleteOf(request), caller)

async function write(member: Member, step: TxnStep, caller: Caller): Promise<object> {
  const op = { type: 'txn', compare: [], success: [step], failure: [] } as const
  const { revision, results } = await member.propose(op, caller)
  return responseOf(results[0] as TxnStepResult, member.header(revision))
}

export const txn: Unary<TxnRequest> = async (member, request, caller) => {
  const op = txnOf(request)
  const onlyReads = readIn(op) !== undefined
  const problem = onlyReads ? operation(op) : undefined
  if (problem !== undefined) throw invalid(wrongIn('the transaction', problem))
  if (onlyReads) await member.awaitReadable(isSerializable(request))
  const result = onlyReads
    ? valueOf(await member.reads.query(op, caller))
    : await member.propose(op, caller)
  return responseOf(result, member.header(result.revision))
}

export const compact: Unary<{ readonly revision: Int64 }> = async (member, request, caller) => {
  const op = { type: 'compact', revision: countOf(request.revision) } as const
  return { header: member.header((await member.propose(op, caller)).revision) }
}

/** As in etcd, the server's ids keep clear of the small ones that clients choose. */
const leaseIds = { min: 2 ** 32, max: 2 ** 48, stepMax: 2 ** 20 }
let lastLeaseId = leaseIds.max

/**
 * The ids ascend, as etcd's do, so leases that expire in the same millisecond are listed in the order of their
 * grants. A random start and random steps keep those of different members apart.
 */
export function nextLeaseId(): number {
  lastLeaseId += randomInt(1, leaseIds.stepMax)
  if (lastLeaseId >= leaseIds.max) lastLeaseId = randomInt(leaseIds.min, leaseIds.max)
  return lastLeaseId
}

export const grant: Unary<LeaseRequest & { readonly TTL: Int64 }> = async (
  member,
  { ID, TTL },
  caller,
) => {
  const lease = leaseOf(ID) || nextLeaseId()
  if (lease === numberMax)
    throw invalid(`the id of a lease must be from 0 to ${numberMax - 1}; 0 lets the server choose`)
  const ttlMs = 1000 * Math.min(Math.max(ttlMinSeconds, TTL.toNumber()), ttlBeyondSeconds)
  const granted = await member.propose({ type: 'grant', lease, ttlMs }, caller)
  return {
    header: member.header(granted.revision),
    ID: granted.lease,
    TTL: secondsOf(granted.ttlMs),
  }
}

export const revoke: Unary<LeaseRequest> = async (member, { ID }, caller) => {
  const { revision } = await member.propose({ type: 'revoke', lease: leaseOf(ID) }, caller)
  return { header: member.header(revision) }
}

export const keepAlive: Unary<LeaseRequest> = async (member, { ID }, caller) => {
  const kept = await member.propose({ type: 'keep-alive', lease: leaseOf(ID) }, caller)
  // A TTL of 0 says that the lease is gone, and `StoreClient` can grant less than a second.
  return { header: member.header(kept.revision), ID, TTL: Math.ceil(kept.ttlMs / 1000) }
}

/** Forwarded to the leader, because only it knows the current log time. */
export const timeToLive: Unary<LeaseRequest & { readonly keys: boolean }> = async (
  member,
  { ID, keys },
  caller,
) => {
  const left = await member.propose({ type: 'time-to-live', lease: leaseOf(ID), keys }, caller)
  return {
    header: member.header(left.revision),
    ID,
    TTL: secondsOf(left.ttlMs),
    grantedTTL: secondsOf(left.grantedMs),
    keys: left.keys?.map(etcdBytesOfText),
  }
}

function secondsOf(ms: Milliseconds): number {
  return Math.floor(ms / 1000)
}

/** As in etcd, the lease that expires first is listed first. The store lists them by id, which breaks ties. */
export const leases: Unary<object> = async (member, _, caller) => {
  await member.barrier.wait()
  const list = valueOf(await member.reads.query({ type: 'leases' }, caller))
  const byExpiry = list.leases
    .map((ID) => ({ ID, expiresAt: expiryOf(member, ID) }))
    .toSorted((a, b) => a.expiresAt - b.expiresAt)
  return { header: member.header(list.revision), leases: byExpiry.map(({ ID }) => ({ ID })) }
}

/** When a lease expires, by the time of the log. That is its remaining TTL at the time 0. */
function expiryOf({ node }: Member, lease: number): Milliseconds {
  const left = node.store.query({ type: 'time-to-live', lease }, 0)
  return left.type === 'time-to-live' ? left.ttlMs : 0
}

export const memberList: Unary<{ readonly linearizable: boolean }> = async (member, request) => {
  await member.awaitReadable(!request.linearizable)
  return { header: member.header(0), members: member.members }
}

export const status: Unary<object> = async (member) => {
  const { raft, store, id } = member.node
  return {
    header: member.header(),
    version: etcdVersion,
    dbSize: store.usedBytes,
    dbSizeInUse: store.usedBytes,
    leader: raft.leader === undefined ? 0 : member.idOf(raft.leader),
    raftIndex: raft.commit,
    raftTerm: raft.term,
    raftAppliedIndex: raft.applied,
    errors: [
      ...(member.hasLeader ? [] : [etcdError('not-leader').message]),
      ...(store.noSpace ? [`memberID:${member.id} alarm:NOSPACE `] : []),
    ],
    isLearner: raft.log.configuration.learners.includes(id),
  }
}

export const authStatus: Unary<object> = async (member) => ({
  header: member.header(),
  authRevision: 1,
})

/** All members hold the same bytes, so there is one alarm, which each member reports as its own. */
export const alarm: Unary<AlarmRequest> = async (member, request, caller) => {
  const action = (['get', 'raise', 'clear'] as const)[request.action]
  if (action === undefined) throw invalid('the action on an alarm is unknown')
  const isNoSpace = request.alarm === noSpace || (action === 'get' && request.alarm === 0)
  if (action === 'raise' && !isNoSpace) {
    throw new StatusError('unimplemented', 'lockstep: the only alarm is NOSPACE')
  }
  await member.barrier.wait()
  const isListed = isNoSpace && (action === 'raise' || member.node.store.noSpace)
  if (isListed && action !== 'get') {
    if (!member.isUpgraded) throw invalid('alarms need all members to be upgraded')
    await member.propose({ type: 'alarm', noSpace: action === 'raise' }, caller)
  }
  const memberID = action === 'get' ? member.id : request.memberID
  return { header: member.header(), alarms: isListed ? [{ memberID, alarm: noSpace }] : [] }
}
