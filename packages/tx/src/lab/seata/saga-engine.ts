import type { Message } from '@lockstep/process'
import type { Found, Posting, Transfer } from '../messages.ts'
import { postingsOf } from '../postings.ts'
import type { Branch } from './messages.ts'
import type { Role, RoleNode } from './role-node.ts'
import type { StoredState } from './stored-state.ts'
import { ended, failureOf, type TransferReply } from './tm.ts'

/** The engine's durable state. */
export interface SagaLog {
  /** The steps of unfinished sagas that may have run. */
  readonly begun: readonly Branch[]
}

/** The engine's displayed state. */
export interface SagaEngineView extends SagaLog {
  readonly is: 'saga engine'
}

/** In the lessons, the north bank takes a fee of 1, which gives the saga a third step. */
function withFee({
  from,
  to,
  account,
  toAccount = account,
  amount,
}: Transfer): readonly (Posting & Pick<Branch, 'isFee'>)[] {
  return [
    { bank: from, account, amount: -amount },
    { bank: 'north', account, amount: 1, isFee: true },
    { bank: to, account: toAccount, amount: amount - 1 },
  ]
}

/** The saga of the textbook: T1 to Tn one after the other, and after a failure the compensations in reverse. */
export class SagaEngine implements Role {
  readonly #node: RoleNode<SagaLog>
  readonly #stored: StoredState<SagaLog>
  #count = 0

  constructor(node: RoleNode<SagaLog>, stored: StoredState<SagaLog>) {
    this.#node = node
    this.#stored = stored
  }

  view(): SagaEngineView {
    return { is: 'saga engine', ...this.#stored.state }
  }

  resume(): void {
    for (const xid of this.#unfinished()) void this.#compensate(xid)
  }

  async handle(request: Message): Promise<Message | undefined> {
    if (request.type === 'Transfer') return this.#transfer(request as Transfer)
    const found: Omit<Found, 're'> = { type: 'Found', branches: this.#unfinished() }
    return request.type === 'FindPrepared' ? found : undefined
  }

  async #transfer(transfer: Transfer): Promise<TransferReply> {
    const xid = `${this.#node.context.id}.${this.#node.context.incarnation}.${++this.#count}`
    const steps =
      this.#node.config.textbook === undefined ? postingsOf(transfer) : withFee(transfer)
    for (const [i, posting] of steps.entries()) {
      const branch: Branch = { xid, step: i + 1, mode: 'saga', ...posting }
      await this.#stored.save({ begun: [...this.#stored.state.begun, branch] })
      const reply = await this.#node.call(branch.bank, { type: 'BusinessCall', branch })
      const failure = failureOf(reply)
      if (failure === undefined) continue
      // A step that failed has rolled back by itself. One that timed out may have run.
      if (reply !== undefined) await this.#forget((one) => one === branch)
      await this.#compensate(xid)
      return ended(xid, failure)
    }
    const { workMs = 0 } = this.#node.config
    if (workMs > 0) await this.#node.port.sleep(workMs)
    await this.#forget((one) => one.xid === xid)
    return ended(xid)
  }

  async #compensate(xid: string): Promise<void> {
    for (const branch of this.#stored.state.begun.filter((one) => one.xid === xid).toReversed()) {
      await this.#node.retryUntilOk(branch.bank, { type: 'BranchRollback', branch })
      await this.#forget((one) => one === branch)
    }
  }

  #forget(isOver: (branch: Branch) => boolean): Promise<void> {
    return this.#stored.save({ begun: this.#stored.state.begun.filter((one) => !isOver(one)) })
  }

  #unfinished(): readonly string[] {
    return [...new Set(this.#stored.state.begun.map(({ xid }) => xid))]
  }
}
