import type { Message, Milliseconds } from '@lockstep/process'
import type { Transfer } from '../messages.ts'
import type { Role, StoredNode } from '../seata/stored-node.ts'
import { doubtful } from '../seata/tm.ts'

const requestTimeoutMs: Milliseconds = 300

/** Passes a client's transfer to the bank that pays. With an outbox, nobody coordinates. */
export class Gateway implements Role {
  readonly #node: StoredNode<object>
  constructor(node: StoredNode<object>) {
    this.#node = node
  }

  view(): { readonly is: 'gateway' } {
    return { is: 'gateway' }
  }

  async handle(request: Message): Promise<Message | undefined> {
    const nothing = { type: 'Found', branches: [] }
    if (request.type === 'FindPrepared') return nothing
    if (request.type !== 'Transfer') return undefined
    return (
      (await this.#node.port.call((request as Transfer).from, request, requestTimeoutMs)) ??
      doubtful
    )
  }
}
