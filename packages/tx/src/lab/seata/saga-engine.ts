import type { Message } from '@lockstep/process'
import type { Found, Transfer } from '../messages.ts'
import type { Branch } from './messages.ts'
import type { Role, StoredNode } from './stored-node.ts'
import { ended, type TransferReply } from './tm.ts'

/** The engine's durable state. */
export interface SagaLog {
  /** The steps of unfinished sagas that may have run. */
  readonly begun: readonly Branch[]
}

/** The engine's displayed state. */
export interface SagaEngineView extends SagaLog {
  readonly is: 'saga engine'
}

/** The north bank takes this much of each transfer, which gives the saga a third step. */
const fee = 1

/** The saga of the textbook: T1 to Tn one after the other, and after a failure the compensations in reverse. */
export class SagaEngine implements Role {
  readonly #node: StoredNode<SagaLog>
  #count = 0

  constructor(node: StoredNode<SagaLog>) {
    this.#node = node
  }

  view(): SagaEngineView {
    return { is: 'saga engine', ...this.#node.state }
  }

  resume(): void {
    for (const xid of this.#unfinished()) void this.#compensate(xid)
  }

  async handle(request: Message): Promise<Message | undefined> {
    if (request.type === 'Transfer') return this.#transfer(request as Transfer)
    const found: Omit<Found, 're'> = { type: 'Found', branches: this.#unfinished() }
    return request.type === 'FindPrepared' ? found : undefined
  }

  async #transfer({ from, to, account, amount }: Transfer): Promise<TransferReply> {
    const xid = `${this.#node.context.id}.${this.#node.context.incarnation}.${++this.#count}`
    const changes = [
      [from, -amount],
      ['north', fee],
      [to, amount - fee],
    ] as const
    for (const [i, [bank, change]] of changes.entries()) {
      const branch: Branch = {
        xid,
        step: i + 1,
        mode: 'saga',
        bank,
        account,
        amount: change,
        isFee: i === 1,
      }
      await this.#node.save({ begun: [...this.#node.state.begun, branch] })
      const is = (await this.#node.call(bank, { type: 'BusinessCall', branch }))?.is
      if (is === 'ok') continue
      // A step that failed has rolled back by itself. One that timed out may have run.
      if (is === 'failed') await this.#forget((one) => one === branch)
      await this.#compensate(xid)
      return ended(xid, false)
    }
    await this.#forget((one) => one.xid === xid)
    return ended(xid, true)
  }

  async #compensate(xid: string): Promise<void> {
    for (const branch of this.#node.state.begun.filter((one) => one.xid === xid).toReversed()) {
      await this.#node.retryUntilOk(branch.bank, { type: 'BranchRollback', branch })
      await this.#forget((one) => one === branch)
    }
  }

  #forget(isOver: (branch: Branch) => boolean): Promise<void> {
    return this.#node.save({ begun: this.#node.state.begun.filter((one) => !isOver(one)) })
  }

  #unfinished(): readonly string[] {
    return [...new Set(this.#node.state.begun.map(({ xid }) => xid))]
  }
}
