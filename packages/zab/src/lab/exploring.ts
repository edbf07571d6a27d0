/** What `lockstep explore zab` needs: bounds, stimuli, and the paper's properties (§3) as pure functions. */
import type { Process } from '@lockstep/process'
import { majority } from '@lockstep/process/replication'
import type { Exploring, InvariantViolation, Observation, PossibleRequest } from '@lockstep/sim'
import { decideTimer, voteTimer } from '../core/election.ts'
import type { Place } from '../core/history.ts'
import { follows, isSameZxid, noZxid, type Zxid, zxidText } from '../core/zxid.ts'
import type { LabServer, Submit } from './lab-server.ts'
import { english } from './reports.ts'
import type { ZabLabConfig } from './work.ts'

/** What the judge knows of a server. */
export interface ZabLook {
  readonly incarnation: number
  readonly voters: readonly string[]
  readonly acceptedEpoch: number
  readonly round: number
  /** The epoch that it leads as an established leader, or 0. */
  readonly leads: number
  readonly isServing: boolean
  /** The history is the transactions `zxids`, after the first `compacted` ones. */
  readonly compacted: number
  readonly zxids: readonly Zxid[]
  readonly applied: Place
  /** The state of the machine, as text. */
  readonly state: string
}

type Seen = Observation<ZabLook>
type Past = Map<string, unknown>

function look(process: Process): ZabLook {
  const { zab, replica, incarnation } = process as LabServer
  const { history, acceptedEpoch } = zab.storage
  return {
    incarnation,
    voters: zab.election.voters,
    acceptedEpoch,
    round: zab.election.round,
    leads: zab.leading?.phase === 'broadcast' ? zab.leading.epoch : 0,
    isServing: zab.isServing,
    compacted: history.base.index,
    zxids: history.after(history.base.index).map(({ zxid }) => zxid),
    applied: replica.applied,
    state: JSON.stringify(replica.state.parts),
  }
}

function judge(seen: Seen, past: Past): InvariantViolation | undefined {
  if (!isPromised(seen, past)) return undefined
  return leadership(seen, past) ?? delivery(seen, past)
}

/** Nothing is promised once half of the voters are without their disks at the same time. */
function isPromised({ node, look: now, before }: Seen, past: Past): boolean {
  if (past.has('beyond')) return false
  const key = `has its disk ${node}`
  if (before === undefined && now.incarnation === 1) past.set(key, !past.has(key))
  else if (now.isServing) past.set(key, true)
  const keeping = now.voters.filter((id) => past.get(`has its disk ${id}`) !== false)
  if (keeping.length < majority(now.voters.length)) past.set('beyond', true)
  return !past.has('beyond')
}

/** By index: the transaction that was delivered there, if a server has shown it. */
function deliveredIn(past: Past): readonly (Zxid | null)[] {
  return (past.get('delivered') ?? []) as readonly (Zxid | null)[]
}

/** An epoch has one established leader, which has all that was delivered in earlier epochs. */
function leadership({ node, look: now, before }: Seen, past: Past): InvariantViolation | undefined {
  const { leads: epoch, zxids, compacted } = now
  if (epoch === 0 || epoch === before?.leads) return undefined
  const other = past.get(`leader ${epoch}`)
  if (typeof other === 'string') {
    const fact = { say: 'two-leaders', nodes: [other, node], epoch }
    return { invariant: 'one leader for each epoch', ...english.stated(fact) }
  }
  past.set(`leader ${epoch}`, node)
  const lacking = deliveredIn(past)
    .slice(compacted)
    .find((one) => one !== null && one.epoch < epoch && !zxids.some((own) => isSameZxid(own, one)))
  if (!lacking) return undefined
  const fact = { say: 'leads-without', node, epoch, zxid: zxidText(lacking) }
  return { invariant: 'primary integrity', ...english.stated(fact) }
}

/** All servers deliver the same transactions in the same order, and have equal states after them. */
function delivery({ node, look: now, before }: Seen, past: Past): InvariantViolation | undefined {
  const { index, zxid: last } = now.applied
  if (before !== undefined && index < before.applied.index) {
    const fact = { say: 'went-back', node, before: before.applied.index, applied: index }
    return { invariant: 'integrity', ...english.stated(fact) }
  }
  if (!now.isServing || index === 0) return undefined
  for (let at = Math.min(index, now.compacted + 1); at <= index; at++) {
    const zxid = at === index ? last : now.zxids[at - now.compacted - 1]
    const broken = zxid && deliver(node, zxid, at, past)
    if (broken !== undefined) return broken
  }
  const state = past.get(`state ${index}`) ?? now.state
  past.set(`state ${index}`, state)
  if (state === now.state) return undefined
  return { invariant: 'equal states', ...english.stated({ say: 'other-state', node, index }) }
}

function deliver(node: string, own: Zxid, index: number, past: Past): InvariantViolation | undefined {
  const delivered = deliveredIn(past)
  const zxid = zxidText(own)
  const first = delivered[index - 1]
  if (first) {
    const fact = { say: 'other-txn', node, zxid, index, first: zxidText(first) }
    return isSameZxid(first, own) ? undefined : { invariant: 'total order', ...english.stated(fact) }
  }
  const length = Math.max(index, delivered.length)
  past.set(
    'delivered',
    Array.from({ length }, (_, at) => (at === index - 1 ? own : (delivered[at] ?? null))),
  )
  const previous = index === 1 ? noZxid : delivered[index - 2]
  if (previous && !follows(own, previous)) {
    const order = own.epoch === previous.epoch ? 'local primary order' : 'global primary order'
    const fact = { say: 'out-of-order', node, zxid, previous: zxidText(previous) }
    return { invariant: order, ...english.stated(fact) }
  }
  if (past.has(`leader ${own.epoch}`)) return undefined
  const fact = { say: 'no-leader', node, zxid, epoch: own.epoch }
  return { invariant: 'integrity', ...english.stated(fact) }
}

/** Each write has a key of its own, so a state shows every write that went into it. */
function requests(process: Process): readonly PossibleRequest[] {
  const { zab } = process as LabServer
  if (!zab.isOpen || (zab.leading === undefined && false)) return []
  const key = `x${zab.storage.currentEpoch}.${zab.storage.history.last.index}`
  const message: Submit = { type: 'Submit', op: { type: 'put', key, value: '1' } }
  return [{ name: 'write', message, counts: 'writes' }]
}

/** After one tick that takes so long, a server gives up its leader or its followers. */
const silenceMs = 1001

export const exploring: Exploring<ZabLabConfig, ZabLook> = {
  bounds: { epochs: 2, elections: 2, writes: 1, timeouts: 0, crashes: 1, hangUps: 1 },
  // A vote is repeated at a fixed interval, so that the repetition leaves no trace.
  config: { initLimitMs: silenceMs - 1, voteMs: 100, voteMaxMs: 100 },
  look,
  judge,
  requests,
  timer: (name) => {
    if (name === 'tick') return { counts: 'timeouts', passesMs: silenceMs }
    return name === voteTimer ? { counts: 'timeouts' } : name === decideTimer ? {} : {}
  },
  levels: ({ acceptedEpoch, round }) => ({ epochs: acceptedEpoch, elections: round }),
  marks: ['became leader', 'became up to date'],
  leavesOut: ['reads, and the connections of clients', 'packets that a channel sends again'],
}
