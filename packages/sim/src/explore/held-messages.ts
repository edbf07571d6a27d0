import type { Input } from './inputs.ts'

/** Messages that arrive together, in this order. */
export interface Batch {
  readonly messages: readonly Input[]
  /** Whether the first of them has arrived before. */
  readonly isCopy: boolean
  /** Whether a client's request caused them. */
  readonly isOfRequest: boolean
}

/** Interns the messages that wait for a later round. A state is a set of batches, and 0 is the empty set. */
export class HeldMessages {
  readonly isFifo: boolean
  readonly #states: (readonly Batch[])[] = [[]]
  readonly #ids = new Map<string, number>([['', 0]])

  constructor(isFifo: boolean) {
    this.isFifo = isFifo
  }

  batchesOf(state: number): readonly Batch[] {
    return this.#states[state] as readonly Batch[]
  }

  /** Whether a message would overtake a held one on a link that keeps its order. */
  mustWait(state: number, message: Input): boolean {
    return state !== 0 && this.#batchBefore(this.batchesOf(state), message) >= 0
  }

  /** Adds a batch. A message that must wait joins the batch that is ahead of it instead. */
  with(state: number, batch: Batch): number {
    const batches = this.batchesOf(state).map((one) => ({ ...one, messages: [...one.messages] }))
    const added = { ...batch, messages: [] as Input[] }
    for (const message of batch.messages) {
      const { messages } = batches[this.#batchBefore(batches, message)] ?? added
      messages.push(message)
    }
    return this.#idOf(added.messages.length === 0 ? batches : [...batches, added])
  }

  without(state: number, batch: Batch): number {
    return this.#idOf(this.batchesOf(state).filter((one) => one !== batch))
  }

  #batchBefore(batches: readonly Batch[], message: Input): number {
    if (!this.isFifo) return -1
    const link = linkOf(message)
    return batches.findIndex(({ messages }) => messages.some((held) => linkOf(held) === link))
  }

  #idOf(batches: readonly Batch[]): number {
    const keyed = batches
      .map((batch) => ({ batch, key: keyOf(batch) }))
      .sort((a, b) => (a.key < b.key ? -1 : 1))
    const key = keyed.map((one) => one.key).join(' ')
    let id = this.#ids.get(key)
    if (id === undefined) {
      id = this.#states.push(keyed.map(({ batch }) => batch)) - 1
      this.#ids.set(key, id)
    }
    return id
  }
}

function keyOf({ messages, isCopy, isOfRequest }: Batch): string {
  return [...messages.map(({ number }) => number), Number(isCopy), Number(isOfRequest)].join()
}

function linkOf({ event }: Input): string {
  return event.do === 'deliver' ? `${event.from}>${event.node}` : ''
}
