import type { Message, NodeId } from '@lockstep/process'
import type { ScheduledEvent } from '../scenario.ts'
import { freezePlain, type PlainData } from './plain-data.ts'

/** A node's start, or a scheduled event. A delivery has no message number yet. */
export type InputEvent =
  | Exclude<ScheduledEvent, { readonly do: 'deliver' }>
  | { readonly do: 'deliver'; readonly node: NodeId; readonly from: NodeId }
  | { readonly do: 'start'; readonly node: NodeId }

/** One input of one node. */
export interface Input {
  readonly number: number
  /** The node's index among the servers. */
  readonly nodeIndex: number
  readonly event: InputEvent
  readonly message: Message | undefined
}

/** Numbers the inputs of a search. With `data`, equal inputs are the same object. */
export class Inputs {
  readonly #servers: readonly NodeId[]
  readonly #data: PlainData | undefined
  #count = 0
  readonly #known = new Map<string, Input>()

  constructor(servers: readonly NodeId[], data: PlainData | undefined) {
    this.#servers = servers
    this.#data = data
  }

  of(event: InputEvent, message?: Message): Input {
    if (this.#data === undefined) {
      freezePlain(message)
      return this.#create(event, message)
    }
    const key = `${Object.values(event).join('\0')}\0${this.#data.freeze(message)}`
    let input = this.#known.get(key)
    if (input === undefined) {
      input = this.#create(event, message)
      this.#known.set(key, input)
    }
    return input
  }

  #create(event: InputEvent, message: Message | undefined): Input {
    return { number: this.#count++, nodeIndex: this.#servers.indexOf(event.node), event, message }
  }
}
