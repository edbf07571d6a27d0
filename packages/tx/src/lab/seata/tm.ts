import type { Message } from '@lockstep/process'
import type { LabMode } from '../config.ts'
import type { Doubtful, Transfer, Transferred } from '../messages.ts'
import { type Branch, tcId } from './messages.ts'
import type { Role, StoredNode } from './stored-node.ts'

export type TransferReply = Omit<Transferred, 're'> | Omit<Doubtful, 're'>

/** A transfer whose outcome is known. */
export function ended(transaction: string, isCommitted: boolean): TransferReply {
  return {
    type: 'Transferred',
    transaction,
    isCommitted,
    why: isCommitted ? '' : 'a branch failed',
  }
}

/** A transfer whose outcome is not known. */
export const doubtful: TransferReply = {
  type: 'Doubtful',
  why: 'no answer',
  fact: { say: 'no-response' },
}

/** Seata's transaction manager: the method with `@GlobalTransactional`. It stores nothing: the TC rolls back what it leaves open. */
export class TransactionManager implements Role {
  readonly #node: StoredNode<object>
  readonly #mode: LabMode

  constructor(node: StoredNode<object>, mode: LabMode) {
    this.#node = node
    this.#mode = mode
  }

  view(): { readonly is: 'tm' } {
    return { is: 'tm' }
  }

  async handle(request: Message): Promise<Message | undefined> {
    return request.type === 'Transfer' ? this.#transfer(request as Transfer) : undefined
  }

  async #transfer({ from, to, account, amount }: Transfer): Promise<TransferReply> {
    const xid = (await this.#node.call(tcId, { type: 'GlobalBegin' }))?.xid
    if (xid === undefined) return doubtful
    const call = async (step: number, bank: string, change: number): Promise<boolean> => {
      const branch: Branch = { xid, step, mode: this.#mode, bank, account, amount: change }
      return (await this.#node.call(bank, { type: 'BusinessCall', branch }))?.is === 'ok'
    }
    const hasSucceeded = (await call(1, from, -amount)) && (await call(2, to, amount))
    const end = await this.#node.call(tcId, {
      type: hasSucceeded ? 'GlobalCommit' : 'GlobalRollback',
      xid,
    })
    return end === undefined ? doubtful : ended(xid, end.is === 'committed')
  }
}
