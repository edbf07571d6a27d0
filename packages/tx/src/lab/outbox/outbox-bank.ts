import type { Context, Message, Milliseconds } from '@lockstep/process'
import type { Transfer } from '../messages.ts'
import { type Accounts, balanceOf, booking, inspected, opening } from '../seata/accounts.ts'
import { type Branch, keyOf } from '../seata/messages.ts'
import { StoredNode } from '../seata/stored-node.ts'
import { ended, type Ending } from '../seata/tm.ts'
import { brokerId, confirmMs, type Consumed, type Credit } from './messages.ts'

interface Database extends Accounts {
  /** The credits that their consumer has not confirmed. */
  readonly outbox: readonly Branch[]
}

/** What a bank with an outbox shows of itself. */
export interface OutboxBankView extends Database {
  readonly is: 'outbox bank'
}

/** The time from a commit until its message leaves. */
const relayMs: Milliseconds = 40

/** A bank that commits a debit together with the message that asks another bank for the credit. */
export class OutboxBank extends StoredNode<Database> {
  readonly #hasOutbox: boolean
  #count = 0

  /** Without an outbox, the message exists only in memory. */
  constructor(context: Context<Message, Database, Database>, hasOutbox: boolean) {
    super(context, { ...opening, outbox: [] })
    this.#hasOutbox = hasOutbox
  }

  view(): OutboxBankView {
    return { is: 'outbox bank', ...this.state }
  }

  protected resume(): void {
    for (const credit of this.state.outbox) void this.#relay(credit)
  }

  protected async handle(request: Message): Promise<Message | undefined> {
    if (request.type === 'Transfer') return this.#debit(request as Transfer)
    if (request.type === 'Deliver') return this.#consume((request as Credit).credit)
    return inspected(request, this.state, 'saga', { prepared: this.state.outbox.map(keyOf) })
  }

  async #debit({ from, to, account, amount }: Transfer): Promise<Ending> {
    const xid = `${from}.${this.context.incarnation}.${++this.#count}`
    if (balanceOf(this.state, account) < amount) return ended(xid, false)
    const debit: Branch = { xid, step: 1, mode: 'saga', bank: from, account, amount: -amount }
    const credit: Branch = { ...debit, step: 2, bank: to, amount }
    const outbox = this.#hasOutbox ? [...this.state.outbox, credit] : []
    await this.save({ ...booking(this.state, debit), outbox })
    this.context.mark(this.#hasOutbox ? 'committed with a message' : 'committed without a message')
    void this.#relay(credit)
    return ended(xid, true)
  }

  async #relay(credit: Branch): Promise<void> {
    const message: Credit = { type: 'Publish', credit }
    await this.port.sleep(relayMs)
    while ((await this.port.call(brokerId, message, confirmMs)) === undefined) {
      this.context.mark('sent a message again')
    }
    this.context.mark('completed a message')
    await this.save({ outbox: this.state.outbox.filter((one) => one !== credit) })
  }

  /** The booking has the ID of its message, so a second delivery changes nothing. */
  async #consume(credit: Branch): Promise<Consumed> {
    const isDuplicate = this.state.booked.some((one) => keyOf(one) === keyOf(credit))
    this.context.mark(isDuplicate ? 'ignored a duplicate' : 'consumed a message')
    if (!isDuplicate) await this.save(booking(this.state, credit))
    return { type: 'Consumed' }
  }
}
