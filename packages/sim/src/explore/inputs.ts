import type { Message, NodeId } from '@lockstep/process'
import type { ScheduledEvent } from '../scenario.ts'
import type { PlainData } from './plain-data.ts'

/** A node's start, or a scheduled event. A delivery has no message number yet. */
export type InputEvent =
  | Exclude<ScheduledEvent, { readonly do: 'deliver' }>
  | { readonly do: 'deliver'; readonly node: NodeId; readonly from: NodeId }
  | { readonly do: 'start'; readonly node: NodeId }

/** One input of one node. Equal inputs are the same object. */
export interface Input {
  readonly number: number
  /** The node's index among the servers. */
  readonly nodeIndex: number
  readonly event: InputEvent
  readonly message: Message | undefined
}

/** Interns the inputs of a search. */
export class Inputs {
  readonly #servers: readonly NodeId[]
  readonly #data: PlainData
  readonly #known = new Map<string, Input>()

  constructor(servers: readonly NodeId[], data: PlainData) {
    this.#servers = servers
    this.#data = data
  }

  of(event: InputEvent, message?: Message): Input {
    const key = `${Object.values(event).join('\0')}\0${this.#data.freeze(message)}`
    let input = this.#known.get(key)
    if (input === undefined) {
      input = {
        number: this.#known.size,
        nodeIndex: this.#servers.indexOf(event.node),
        event,
        message,
      }
      this.#known.set(key, input)
    }
    return input
  }
}
