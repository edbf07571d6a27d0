/**
 * Ends a node that bootstrapped a second cluster by mistake.
 *
 * A founder that lost its disk cannot tell its restart from its very first start. If it may bootstrap, and
 * its old cluster does not reach it in time, it creates an empty cluster beside the real one. It finds that
 * out when an old node, which is no voter of the new cluster, sends it the log or asks for its vote.
 */
import { type NodeId, Refusal } from '@lockstep/process'
import { isVoter } from './configuration.ts'
import type { Founding } from './founding.ts'
import type { Marking } from './marks.ts'
import type { PeerMessage } from './messages.ts'
import type { NodeState } from './node-state.ts'
import type { PersistentState } from './persistent-state.ts'
import { noIndex } from './term.ts'

type Out = { readonly id: NodeId } & Marking

/** Watches for a node of another cluster that counts this node as its member. */
export class SecondCluster {
  readonly #context: Out
  readonly #persistent: PersistentState
  readonly #founding: Founding
  readonly #state: NodeState

  constructor(context: Out, persistent: PersistentState, founding: Founding, state: NodeState) {
    this.#context = context
    this.#persistent = persistent
    this.#founding = founding
    this.#state = state
  }

  /** Looks at a message of a peer. What it finds is written down, so that a restart serves nothing. */
  heard(from: NodeId, message: PeerMessage): void {
    const { id: own } = this.#founding
    const { rival, hasBootstrapped } = this.#persistent
    if (!hasBootstrapped || own === undefined || rival !== undefined) return
    const founding = this.#claimOf(message)
    if (founding === undefined || founding === own) return
    // A voter was a part of this cluster, so it is the one with the wrong disk. A learner may never have been.
    if (isVoter(this.#state.log.configuration, from)) return
    this.#context.mark('met another cluster', { from, founding, own })
    this.#persistent.yieldTo(from)
  }

  /**
   * The cluster that counts this node as a member, by a message. A lone candidate may only have a wrong
   * disk, so it is not believed once this cluster has changed its voters.
   */
  #claimOf(message: PeerMessage): number | undefined {
    if (message.type === 'AppendEntries') return message.founding
    if (message.type === 'InstallSnapshot') return message.configuration.founding
    if (message.type !== 'RequestVote' && message.type !== 'RequestPreVote') return undefined
    return message.lastIndex > noIndex && this.#founding.hasFirstVoters
      ? message.founding
      : undefined
  }

  /** @throws {Refusal} once the disk says that another cluster claims this node. */
  check(): void {
    const { rival, isVoteSynced } = this.#persistent
    if (rival === undefined || !isVoteSynced) return
    const { id } = this.#context
    throw new Refusal(
      'second-cluster',
      `${rival} belongs to another cluster that has ${id} as a member, so ${id} has probably lost its disk and bootstrapped a second cluster: move the directory of ${id} away, which holds the writes that it accepted since, and start ${id} empty without bootstrapping`,
    )
  }
}
