import type { Message, NodeId } from '@lockstep/process'
import type { ScheduledEvent } from '../scenario.ts'
import type { PlainData } from './plain-data.ts'

/** What happens to a node: an event of a schedule, or its start. A delivery has no number yet. */
export type Happening =
  | Exclude<ScheduledEvent, { readonly do: 'deliver' }>
  | { readonly do: 'deliver'; readonly node: NodeId; readonly from: NodeId }
  | { readonly do: 'start'; readonly node: NodeId }

/** One input of one node. Equal inputs are the same object. */
export interface Input {
  readonly number: number
  /** The place of the node among the servers. */
  readonly place: number
  readonly event: Happening
  readonly message: Message | undefined
}

/** All inputs that a search has met. */
export class Inputs {
  readonly #servers: readonly NodeId[]
  readonly #data: PlainData
  readonly #known = new Map<string, Input>()

  constructor(servers: readonly NodeId[], data: PlainData) {
    this.#servers = servers
    this.#data = data
  }

  of(event: Happening, message?: Message): Input {
    const key = `${Object.values(event).join('\0')}\0${this.#data.freeze(message)}`
    let input = this.#known.get(key)
    if (input === undefined) {
      input = { number: this.#known.size, place: this.#servers.indexOf(event.node), event, message }
      this.#known.set(key, input)
    }
    return input
  }
}
