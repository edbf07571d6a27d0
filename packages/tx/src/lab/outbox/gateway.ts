import type { Context, Message, Milliseconds } from '@lockstep/process'
import type { Transfer } from '../messages.ts'
import { StoredNode } from '../seata/stored-node.ts'
import { doubtful } from '../seata/tm.ts'

const answerMs: Milliseconds = 300

/** Passes a client's transfer to the bank that pays. With an outbox, nobody coordinates. */
export class Gateway extends StoredNode<object> {
  constructor(context: Context<Message, object, object>) {
    super(context, {})
  }

  view(): { readonly is: 'gateway' } {
    return { is: 'gateway' }
  }

  protected resume(): void {
    // It has nothing to take up.
  }

  protected async handle(request: Message): Promise<Message | undefined> {
    const nothing = { type: 'Found', branches: [] }
    if (request.type === 'FindPrepared') return nothing
    if (request.type !== 'Transfer') return undefined
    return (await this.port.call((request as Transfer).from, request, answerMs)) ?? doubtful
  }
}
