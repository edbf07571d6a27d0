import type { Context, Message } from '@lockstep/process'
import type { Found, Transfer } from '../messages.ts'
import type { Branch } from './messages.ts'
import { StoredNode } from './stored-node.ts'
import { ended, type Ending } from './tm.ts'

interface SagaLog {
  /** The steps of unfinished sagas that may have run. */
  readonly begun: readonly Branch[]
}

/** What the engine shows of itself. */
export interface SagaEngineView extends SagaLog {
  readonly is: 'saga engine'
}

/** The north bank takes this much of each transfer, which gives the saga a third step. */
const fee = 1

/** The saga of the textbook: T1 to Tn one after the other, and after a failure the compensations in reverse. */
export class SagaEngine extends StoredNode<SagaLog> {
  #count = 0

  constructor(context: Context<Message, SagaLog, SagaLog>) {
    super(context, { begun: [] })
  }

  view(): SagaEngineView {
    return { is: 'saga engine', ...this.state }
  }

  protected resume(): void {
    for (const xid of this.#unfinished()) void this.#compensate(xid)
  }

  protected async handle(request: Message): Promise<Message | undefined> {
    if (request.type === 'Transfer') return this.#transfer(request as Transfer)
    const found: Omit<Found, 're'> = { type: 'Found', branches: this.#unfinished() }
    return request.type === 'FindPrepared' ? found : undefined
  }

  async #transfer({ from, to, account, amount }: Transfer): Promise<Ending> {
    const xid = `${this.context.id}.${this.context.incarnation}.${++this.#count}`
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
      await this.save({ begun: [...this.state.begun, branch] })
      const is = (await this.ask(bank, { type: 'BusinessCall', branch }))?.is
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
    for (const branch of this.state.begun.filter((one) => one.xid === xid).toReversed()) {
      await this.insist(branch.bank, { type: 'BranchRollback', branch })
      await this.#forget((one) => one === branch)
    }
  }

  #forget(isOver: (branch: Branch) => boolean): Promise<void> {
    return this.save({ begun: this.state.begun.filter((one) => !isOver(one)) })
  }

  #unfinished(): readonly string[] {
    return [...new Set(this.state.begun.map(({ xid }) => xid))]
  }
}
