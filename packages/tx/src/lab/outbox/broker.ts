import type { Context, Message } from '@lockstep/process'
import { StoredNode } from '../seata/stored-node.ts'
import { confirmMs, type Consumed, type Credit } from './messages.ts'

/** A message broker that stores nothing: whatever it loses, the producer's outbox sends again. */
export class Broker extends StoredNode<object> {
  constructor(context: Context<Message, object, object>) {
    super(context, {})
  }

  view(): { readonly is: 'broker' } {
    return { is: 'broker' }
  }

  protected resume(): void {
    // It has nothing to take up.
  }

  protected async handle(request: Message): Promise<Consumed | undefined> {
    if (request.type !== 'Publish') return undefined
    const delivery: Credit = { type: 'Deliver', credit: (request as Credit).credit }
    const confirmation = await this.port.call(delivery.credit.bank, delivery, confirmMs)
    return confirmation && { type: 'Consumed' }
  }
}
