import { Administrator, type AdministratorOptions } from '@lockstep/cluster'
import type { NodeId, WordedFact } from '@lockstep/process'
import { refusal } from '@lockstep/process/internal'
import { liveNodesMax, type MemberChange } from './protocol.ts'

export interface LiveMembersOptions extends Omit<AdministratorOptions, 'id' | 'onExchange'> {
  /** Microseconds. */
  readonly now: () => number
  /** Hears of every message that changes the members or asks for them. */
  readonly onExchange: (id: NodeId, exchange: Exchange) => void
}

type Exchange = Parameters<NonNullable<AdministratorOptions['onExchange']>>[0]

/** The client that asks for changes of the members. The stage does not show it. */
const administratorId: NodeId = 'members'
const inOrder = new Intl.Collator('en', { numeric: true })

/** Lets nodes join and leave a live cluster, and remembers which nodes there were when. */
export class LiveMembers {
  readonly #options: LiveMembersOptions
  readonly #administrator: Administrator
  #told: readonly NodeId[]
  #seen: { readonly at: number; readonly nodes: readonly NodeId[] }[] = []

  constructor(options: LiveMembersOptions) {
    this.#options = options
    this.#told = this.#nodes
    this.#administrator = new Administrator({
      ...options,
      id: administratorId,
      onExchange: (exchange) => options.onExchange(administratorId, exchange),
    })
  }

  /** Makes a change, and says how it ended. Throws a `Refusal` that says how to mend it. */
  async change({ do: what, node }: MemberChange): Promise<WordedFact> {
    const { nodes } = this.#options.cluster
    if (what === 'add' && !nodes.includes(node) && nodes.length >= liveNodesMax) {
      throw refusal('too-many.nodes', '{n} nodes are the most here. Remove one first.', {
        n: liveNodesMax,
      })
    }
    const say = what === 'add' && nodes.includes(node) ? 'members.add-again' : `members.${what}`
    return { say, node, text: await this.#administrator[what === 'add' ? 'join' : 'leave'](node) }
  }

  /**
   * Called after something happened to the processes. Notes which nodes there are, and connects to
   * them again.
   */
  changed(): void {
    this.#administrator.changed()
    const nodes = this.#nodes
    if (nodes.join() === this.#told.join()) return
    this.#told = nodes
    this.#seen.push({ at: this.#options.now(), nodes })
  }

  /** The nodes after each change before an instant. Each change is returned once. */
  take(until: number): readonly (readonly NodeId[])[] {
    const due = this.#seen.filter(({ at }) => at < until)
    this.#seen = this.#seen.slice(due.length)
    return due.map(({ nodes }) => nodes)
  }

  /** Gives up the change that is under way, and disconnects from the cluster. */
  end(): Promise<void> {
    return this.#administrator.close()
  }

  get #nodes(): readonly NodeId[] {
    return this.#options.cluster.nodes.toSorted((a, b) => inOrder.compare(a, b))
  }
}
