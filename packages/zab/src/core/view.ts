import type { NodeId } from '@lockstep/process'
import type { ServerState } from './messages.ts'
import type { FollowerView } from './follower.ts'
import type { Phase } from './leading.ts'
import type { Zab } from './zab.ts'
import { type Zxid, zxidText } from './zxid.ts'

/** The maximum number of transactions in a view. */
const shownMax = 50

/** The state of a server, for display. */
export interface ZabView {
  /** The server's state, as in ZooKeeper's `ServerState`. */
  readonly standing: ServerState
  /** `null` while the server does not lead. */
  readonly phase: Phase | null
  readonly isServing: boolean
  readonly leader: NodeId | null
  readonly acceptedEpoch: number
  readonly currentEpoch: number
  readonly round: number
  readonly vote: NodeId | null
  readonly supporters: readonly NodeId[]
  readonly voters: readonly NodeId[]
  /** How many of their votes an election needs. */
  readonly needed: number
  /** Numbers of transactions: `applied <= committed <= last`, `durable <= last`. */
  readonly last: number
  readonly durable: number
  readonly committed: number
  readonly applied: number
  readonly lastZxid: string
  readonly txns: readonly { readonly index: number; readonly zxid: Zxid; readonly op: unknown }[]
  readonly followers: readonly FollowerView[]
  /** How many more voters may fail before this leader has no majority. */
  readonly spare: number
  readonly openRequests: number
  readonly refused: number
}

/** The state of a server as plain data. */
export function viewOf(
  id: NodeId,
  zab: Zab,
  counts: Pick<ZabView, 'applied' | 'openRequests' | 'refused'>,
): ZabView {
  const { storage, election, leading, committed } = zab
  const { history, durable, acceptedEpoch, currentEpoch } = storage
  const { index: last, zxid } = history.last
  const from = Math.max(history.base.index, last - shownMax)
  return {
    standing: zab.standing,
    phase: leading?.phase ?? null,
    isServing: zab.isServing,
    leader: leading === undefined ? (zab.following ?? null) : id,
    acceptedEpoch,
    currentEpoch,
    round: election.round,
    vote: election.vote?.leader ?? null,
    supporters: election.supporters,
    voters: election.voters,
    needed: election.needed,
    last,
    durable,
    committed,
    lastZxid: zxidText(zxid),
    txns: history
      .after(from)
      .map((txn, i) => ({ index: from + 1 + i, zxid: txn.zxid, op: txn.op })),
    followers: leading?.followers ?? [],
    spare: leading?.spare ?? 0,
    ...counts,
  }
}
