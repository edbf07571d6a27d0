/**
 * Ends a node that bootstrapped a second cluster by mistake.
 *
 * A founder that lost its disk cannot tell its restart from its very first start. If it may bootstrap, and
 * its old cluster does not reach it in time, it creates an empty cluster beside the real one. It finds that
 * out when an old node, which is no voter of the new cluster, sends it the log or asks for its vote.
 */
import { type Context, type NodeId, Refusal } from '@lockstep/process'
import { type Configuration, isVoter } from './configuration.ts'
import type { Founding } from './founding.ts'
import type { Marking } from './marks.ts'
import type { Members, PeerMessage } from './messages.ts'
import type { NodeState } from './node-state.ts'
import type { PersistentState } from './persistent-state.ts'
import { noIndex } from './term.ts'

type Out = Pick<Context<Members>, 'id' | 'send'> & Marking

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

  /**
   * Looks at a message of a peer. A candidate asks only its voters, but may merely have a wrong disk, so it
   * is not believed once this cluster has changed its voters. A leader is asked for its members first.
   */
  heard(from: NodeId, message: PeerMessage): void {
    if (message.type === 'RequestVote' || message.type === 'RequestPreVote') {
      const isBelieved = message.lastIndex > noIndex && this.#founding.hasFirstVoters
      if (isBelieved && this.#isRival(from, message.founding)) this.#yieldTo(from, message.founding)
    } else if (message.type === 'AppendEntries' || message.type === 'InstallSnapshot') {
      const { founding } = message.type === 'AppendEntries' ? message : message.configuration
      if (this.#isRival(from, founding)) this.#context.send(from, { type: 'Members', id: 0 })
    }
  }

  /**
   * A leader named its members. A learner that it has added with an address is no founder: somebody has
   * given that cluster a wrong address, which must not end this one.
   */
  heardMembers(from: NodeId, configuration: Configuration): void {
    const { id } = this.#context
    const { founding, learners, addresses } = configuration
    const isFounder = learners.includes(id) && !addresses.some((one) => one.id === id)
    if ((isFounder || isVoter(configuration, id)) && this.#isRival(from, founding))
      this.#yieldTo(from, founding)
  }

  /** A voter was a part of this cluster, so it is the one with the wrong disk. A learner may never have been. */
  #isRival(from: NodeId, founding: number | undefined): boolean {
    const { id: own } = this.#founding
    const { rival, hasBootstrapped } = this.#persistent
    if (!hasBootstrapped || rival !== undefined) return false
    if (own === undefined || founding === undefined || founding === own) return false
    return !isVoter(this.#state.log.configuration, from)
  }

  /** Writes the rival down, so that a restart serves nothing. */
  #yieldTo(from: NodeId, founding: number | undefined): void {
    this.#context.mark('met another cluster', { from, founding, own: this.#founding.id })
    this.#persistent.yieldTo(from)
  }

  /** @throws {Refusal} once the disk says that another cluster claims this node. */
  check(): void {
    const { rival, isVoteSynced } = this.#persistent
    if (rival === undefined || !isVoteSynced) return
    const { id } = this.#context
    throw new Refusal(
      'second-cluster',
      `${rival} belongs to another cluster that has ${id} as a member, so ${id} has probably lost its disk and bootstrapped a second cluster: move the directory of ${id} away, which holds the writes that it accepted since, and start ${id} empty without bootstrapping; if instead the other cluster has the address of ${id} by mistake, correct that, and keep this data with 'lockstep kv recover'`,
    )
  }
}
