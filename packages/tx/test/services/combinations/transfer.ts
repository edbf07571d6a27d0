/** The business of the test of combinations, in all four modes. */
import { type Mode, SagaResource, type SqlFences, TccResource } from '../../../src/index.ts'
import type { Access, Items, Session } from './accesses.ts'

/** What the work gets from a coordinator or from a service. */
export interface Transaction {
  on(name: string): Promise<unknown>
}

/** Moves `amount` from one row to another, and inserts the row `receipt`. */
export interface Transfer {
  readonly from: number
  readonly to: number
  readonly receipt: number
  readonly amount: number
  readonly mode: Mode
  readonly access: Access
  /** Surrounds the statements of phase one. */
  around(items: Items, work: (items: Items) => Promise<void>): Promise<unknown>
  reach(moment: 'between the writes' | 'after the writes', items: Items): Promise<void>
  /** Is called after the statements of a confirm, a cancel or a compensation. */
  afterPhaseTwo(): void
}

/** The input of an action must be JSON, so it is the receipt, by which the action finds the transfer here. */
const transfers = new Map<number, Transfer>()

function phaseOne(transfer: Transfer): (items: Items) => Promise<unknown> {
  const { from, to, receipt, amount, mode } = transfer
  return (outer) =>
    transfer.around(outer, async (items) => {
      await items.add(from, -amount)
      await transfer.reach('between the writes', items)
      if (mode !== 'tcc') await items.add(to, amount)
      await items.insert(receipt, amount)
      const seen = await items.read(receipt)
      if (seen !== amount) throw new Error(`The work reads ${seen}, and not its own write.`)
      await transfer.reach('after the writes', items)
    })
}

async function first(session: Session, receipt: number): Promise<void> {
  const transfer = transfers.get(receipt) as Transfer
  await transfer.access.inAction(session, phaseOne(transfer))
}

function second(work: (items: Items, transfer: Transfer) => Promise<unknown>) {
  return async (session: Session, receipt: number): Promise<void> => {
    const transfer = transfers.get(receipt) as Transfer
    await transfer.access.inAction(session, (items) => work(items, transfer))
    transfer.afterPhaseTwo()
  }
}

const confirm = second((items, { to, amount }) => items.add(to, amount))
const undo = second(async (items, { from, to, receipt, amount, mode }) => {
  await items.add(from, amount)
  if (mode !== 'tcc') await items.add(to, -amount)
  await items.raw(`delete from item where id = ${receipt}`)
})

export function actionsOn(fences: SqlFences<Session>) {
  return {
    tcc: new TccResource(fences, { move: { try: first, confirm, cancel: undo } }),
    saga: new SagaResource(fences, { move: { run: first, undo } }),
  }
}

export async function carryOut(transfer: Transfer, transaction: () => Transaction): Promise<void> {
  const session = () => transaction().on('db')
  if (transfer.mode === 'xa' || transfer.mode === 'at') {
    await transfer.access.inBranch(session as () => Promise<Session>, phaseOne(transfer))
    return
  }
  transfers.set(transfer.receipt, transfer)
  await ((await session()) as { move(receipt: number): Promise<void> }).move(transfer.receipt)
}
