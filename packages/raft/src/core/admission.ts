/**
 * Which messages of other nodes a node reads at all. What is refused here changes neither the term nor a
 * timer.
 */
import type { Context, NodeId } from '@lockstep/process'
import { Leaps } from '@lockstep/process/replication'
import { isMember } from './configuration.ts'
import type { Founding } from './founding.ts'
import type { Marking } from './marks.ts'
import type { Members, PeerMessage } from './messages.ts'
import type { NodeState } from './node-state.ts'
import type { PersistentState } from './persistent-state.ts'
import type { Refusal } from './refusals.ts'
import type { Replication } from './replication.ts'
import type { Rules } from './rules.ts'
import { SecondCluster } from './second-cluster.ts'
import { isIntact } from './snapshot.ts'
import { noIndex } from './term.ts'

/** The most nodes of other clusters that are noted. A stranger can use any number of names. */
const notedMax = 100

/** The messages that only a member sends: answers, and the questions of followers. */
const ofMembers: ReadonlySet<string> = new Set<PeerMessage['type']>([
  'PreVote',
  'Vote',
  'AppendResult',
  'SnapshotResult',
  'LeaderConfirmed',
  'ReadIndex',
])

type Out = Pick<Context<Members>, 'id' | 'elapsed' | 'send'> & Marking

/** The gate of one node. */
export class Admission {
  readonly secondCluster: SecondCluster
  readonly #context: Out
  readonly #rules: Rules
  readonly #founding: Founding
  readonly #replication: Replication
  readonly #state: NodeState
  /** The nodes of other clusters that were noted already. */
  readonly #noted = new Set<NodeId>()
  readonly #leaps: Leaps

  constructor(
    context: Out,
    rules: Rules,
    parts: {
      readonly persistent: PersistentState
      readonly founding: Founding
      readonly replication: Replication
      readonly state: NodeState
    },
  ) {
    this.#context = context
    this.#rules = rules
    this.#founding = parts.founding
    this.#replication = parts.replication
    this.#state = parts.state
    this.#leaps = new Leaps(context, rules)
    this.secondCluster = new SecondCluster(context, parts.persistent, parts.founding, parts.state)
  }

  /** Why a message is refused; `undefined` if it is not. */
  refusalOf(from: NodeId, message: PeerMessage): Refusal | undefined {
    if (this.#isUsual(from, message)) return undefined
    this.secondCluster.heard(from, message)
    if (!this.#mayHear(from, message)) return 'not a member'
    if (this.#isForeign(from, message)) return 'of another cluster'
    if (!this.#leaps.believes(message.term, this.#state.term)) return 'a leap in terms'
    if (message.type === 'InstallSnapshot' && !isIntact(message)) return 'a damaged snapshot'
    return undefined
  }

  /** Whether a leader goes on to speak to its follower, as nearly every message does. */
  #isUsual(from: NodeId, message: PeerMessage): boolean {
    const { term, leader } = this.#state
    const isLeader = from === leader && from !== this.#context.id && message.term === term
    return isLeader && message.type === 'AppendEntries' && message.founding === this.#founding.id
  }

  /**
   * Whether this node listens to the sender. A question may come from an unknown node, because that node
   * may know a newer configuration. But it must name the same cluster.
   */
  #mayHear(from: NodeId, message: PeerMessage): boolean {
    if (from === this.#context.id) return false
    const { configuration } = this.#state.log
    const isKnown = isMember(configuration, from) || this.#replication.follower(from) !== undefined
    if (isKnown || ofMembers.has(message.type)) return isKnown
    const { id } = this.#founding
    return id === undefined || id === clusterOf(message)
  }

  /** Whether the sender belongs to another cluster, or would found one with other nodes. */
  #isForeign(from: NodeId, message: PeerMessage): boolean {
    const { id } = this.#founding
    const claimed = clusterOf(message)
    const isSame = this.#rules.isSameCluster(id, claimed) && !this.#hasOtherFounders(message)
    if (isSame) return false
    if (!this.#noted.has(from) && this.#noted.size < notedMax) {
      this.#noted.add(from)
      this.#context.mark('met another cluster', { from, founding: claimed, own: id })
    }
    return true
  }

  #hasOtherFounders(message: PeerMessage): boolean {
    const isCandidate = message.type === 'RequestPreVote' || message.type === 'RequestVote'
    if (!isCandidate || message.founders === undefined) return false
    const { last, configuration } = this.#state.log
    if (last > noIndex || configuration.voters.length === 0) return false
    return namesOf(message.founders) !== namesOf(configuration.voters)
  }
}

/** The cluster that a message names. */
function clusterOf(message: PeerMessage): number | undefined {
  if (message.type === 'InstallSnapshot') return message.configuration.founding
  if (!('founding' in message)) return undefined
  // A candidate without a log belongs to no cluster yet, or has lost its disk.
  const hasLog = !('lastIndex' in message) || message.lastIndex > noIndex
  return hasLog ? message.founding : undefined
}

function namesOf(nodes: readonly NodeId[]): string {
  return JSON.stringify(nodes.toSorted())
}
