/**
 * Orders the partitions in which few operations overlap, in one pass over the events. It works for any model.
 *
 * A partition is quiescent while none of its operations is open. No operation can be moved across such a moment, so
 * the operations between two of them, a burst, can be ordered on their own:
 *
 * ```text
 * c1  ├ put 1 ┤   ├── put 2 ──┤      ├ get: 2 ┤
 * c2                 ├── put 3 ──┤
 * state         1                 2 or 3        2
 * ```
 *
 * Most bursts are one operation, which costs one `step` and no record. The sweep only finds orders. It leaves a
 * partition to the search at the first burst that is too long, or for which it finds none.
 */
import type { History, HistoryEvent, NodeId } from '@lockstep/process'
import type { Model } from '../model.ts'
import { type BurstCall, Frontier } from './frontier.ts'

/** The most operations in one burst. */
const burstMax = 12

/** What the sweep found in one partition. */
export interface SweptPartition {
  readonly name: string | undefined
  /** The number of operations, without failed ones. */
  readonly operations: number
  /** Operation ids in an order that the model allows, or `undefined` if the search must decide. */
  readonly linearization: readonly number[] | undefined
}

interface Partition<Op, Value, State> {
  readonly name: string | undefined
  /** `undefined` once the partition is left to the search. */
  frontier: Frontier<Op, Value, State> | undefined
  open: number
  /** The ended calls of the current burst. */
  burst: BurstCall<Op, Value>[] | undefined
  operations: number
  /** The index of the first invocation that did not fail. */
  firstIndex: number
}

/** A client with its latest invocation. */
interface Client<Op, Value, State> {
  id: number
  op: Op
  index: number
  /** `undefined` if the operation has ended. */
  partition: Partition<Op, Value, State> | undefined
}

type Invoke<Op, Value> = Extract<HistoryEvent<Op, Value>, { type: 'invoke' }>
type End<Op, Value> = Exclude<HistoryEvent<Op, Value>, { type: 'invoke' }>

/** Sweeps one history. Events at the same time count in the order of the history, which only rules out orders. */
export class Sweep<Op, Value, State> {
  readonly #model: Model<Op, Value, State>
  readonly #history: History<Op, Value>
  readonly #partitions = new Map<string | undefined, Partition<Op, Value, State>>()
  readonly #clients = new Map<NodeId, Client<Op, Value, State>>()
  readonly #isInvoked: boolean[] = []
  /** The number of partitions that are left to the search. */
  #undecided = 0
  #next = 0
  #hasGivenUp = false

  constructor(model: Model<Op, Value, State>, history: History<Op, Value>) {
    this.#model = model
    this.#history = history
  }

  /** Reads up to `events` events, and returns whether more are left. */
  run(events: number): boolean {
    const history = this.#history
    const end = Math.min(history.length, this.#next + events)
    let now = history[this.#next - 1]?.at ?? Number.NEGATIVE_INFINITY
    for (let index = this.#next; index < end; index++) {
      const event = history[index]!
      const goesOn =
        event.at >= now &&
        (event.type === 'invoke' ? this.#onInvoke(event, index) : this.#onEnd(event, index))
      if (!goesOn) {
        this.#hasGivenUp = true
        return false
      }
      now = event.at
    }
    this.#next = end
    return end < history.length
  }

  /**
   * Ends the sweep, and returns the partitions in the order of their first operations. There are none if the
   * history was not read to its end, as when it is malformed or not sorted by time.
   */
  finish(): readonly SweptPartition[] {
    if (this.#hasGivenUp || this.#next < this.#history.length) return []
    for (const [client, { id, partition }] of this.#clients) {
      if (partition !== undefined)
        this.#onEnd({ type: 'info', at: Infinity, client, id, why: '' }, Infinity)
    }
    return [...this.#partitions.values()]
      .filter(({ operations }) => operations > 0)
      .sort((a, b) => a.firstIndex - b.firstIndex)
      .map(({ name, operations, frontier }) => ({
        name,
        operations,
        linearization: frontier?.linearization(),
      }))
  }

  /** Returns false if the event is impossible. */
  #onInvoke({ client: name, id, op }: Invoke<Op, Value>, index: number): boolean {
    const client = this.#clients.get(name)
    if (client?.partition !== undefined || this.#isInvoked[id] === true) return false
    this.#isInvoked[id] = true
    const partition = this.#partitionOf(op)
    partition.open++
    if (client === undefined) {
      this.#clients.set(name, { id, op, index, partition })
    } else {
      client.id = id
      client.op = op
      client.index = index
      client.partition = partition
    }
    return true
  }

  /** Returns false if the event is impossible, or if all partitions so far are left to the search. */
  #onEnd(event: End<Op, Value>, index: number): boolean {
    const client = this.#clients.get(event.client)
    const partition = client?.partition
    if (client?.id !== event.id || partition === undefined) return false
    client.partition = undefined
    partition.open--
    if (event.type !== 'fail') {
      partition.operations++
      if (client.index < partition.firstIndex) partition.firstIndex = client.index
    }
    const isAlone = partition.open === 0 && partition.burst === undefined && event.type === 'ok'
    if (isAlone && partition.frontier?.append(client.id, client.op, event.value)) return true
    this.#addToBurst(partition, client, event, index)
    return this.#undecided < this.#partitions.size
  }

  /** Records an ended call, and orders the burst if that was its last. */
  #addToBurst(
    partition: Partition<Op, Value, State>,
    { id, op, index: called }: Client<Op, Value, State>,
    end: End<Op, Value>,
    returned: number,
  ): void {
    const { frontier } = partition
    if (frontier === undefined) return
    const burst = (partition.burst ??= [])
    if (end.type === 'ok')
      burst.push({ id, op, outcome: { known: true, value: end.value }, called, returned })
    else if (end.type === 'info') frontier.addUnknown(id, op, called)
    if (partition.open > 0 && burst.length <= burstMax) return
    partition.burst = undefined
    if (burst.length <= burstMax && frontier.appendBurst(burst)) return
    partition.frontier = undefined
    this.#undecided++
  }

  #partitionOf(op: Op): Partition<Op, Value, State> {
    const name = this.#model.partition?.of(op)
    let partition = this.#partitions.get(name)
    if (partition === undefined) {
      const frontier = new Frontier(this.#model)
      const firstIndex = this.#history.length
      partition = { name, frontier, open: 0, burst: undefined, operations: 0, firstIndex }
      this.#partitions.set(name, partition)
    }
    return partition
  }
}
