import type { Context, Message } from '@lockstep/process'
import type { LabMode } from '../config.ts'
import type { Doubtful, Transfer, Transferred } from '../messages.ts'
import { type Branch, tcId } from './messages.ts'
import { StoredNode } from './stored-node.ts'

/** What a client hears of its transfer. */
export type Ending = Omit<Transferred, 're'> | Omit<Doubtful, 're'>

/** A transfer whose outcome is known. */
export function ended(transaction: string, isCommitted: boolean): Ending {
  return {
    type: 'Transferred',
    transaction,
    isCommitted,
    why: isCommitted ? '' : 'a branch failed',
  }
}

/** A transfer whose outcome is not known. */
export const doubtful: Ending = { type: 'Doubtful', why: 'no answer' }

/** Seata's transaction manager: the method with `@GlobalTransactional`. It stores nothing. */
export class TransactionManager extends StoredNode<object> {
  readonly #mode: LabMode

  constructor(context: Context<Message, object, object>, mode: LabMode) {
    super(context, {})
    this.#mode = mode
  }

  view(): { readonly is: 'tm' } {
    return { is: 'tm' }
  }

  protected resume(): void {
    // The TC rolls back what a crashed TM leaves open.
  }

  protected async handle(request: Message): Promise<Message | undefined> {
    return request.type === 'Transfer' ? this.#transfer(request as Transfer) : undefined
  }

  async #transfer({ from, to, account, amount }: Transfer): Promise<Ending> {
    const xid = (await this.ask(tcId, { type: 'GlobalBegin' }))?.xid
    if (xid === undefined) return doubtful
    const call = async (step: number, bank: string, change: number): Promise<boolean> => {
      const branch: Branch = { xid, step, mode: this.#mode, bank, account, amount: change }
      return (await this.ask(bank, { type: 'BusinessCall', branch }))?.is === 'ok'
    }
    const hasSucceeded = (await call(1, from, -amount)) && (await call(2, to, amount))
    const end = await this.ask(tcId, {
      type: hasSucceeded ? 'GlobalCommit' : 'GlobalRollback',
      xid,
    })
    return end === undefined ? doubtful : ended(xid, end.is === 'committed')
  }
}
