import type { GlobalTransaction } from '../../src/core/global-transaction.ts'
import { SqlFences } from '../../src/tcc/sql-fences.ts'
import { TccResource } from '../../src/tcc/tcc-resource.ts'
import type { Banks, Session } from './bank.ts'

/** What an account gets, or gives if the amount is negative. */
interface Move {
  readonly name: string
  readonly amount: number
}

/** Reserves what an account gives, and books the transfer later. */
const actions = {
  move: {
    try: (session: Session, { amount }: Move) =>
      session.query(`update account set reserved = reserved + ${given(amount)} where id = 1`),
    confirm: async (session: Session, { name, amount }: Move) => {
      const changes = `balance = balance + ${amount}, reserved = reserved - ${given(amount)}`
      await session.query(`update account set ${changes} where id = 1`)
      await session.query(`insert into transfer values ('${name}')`)
    },
    cancel: (session: Session, { amount }: Move) =>
      session.query(`update account set reserved = reserved - ${given(amount)} where id = 1`),
  },
}

function given(amount: number): number {
  return Math.max(0, -amount)
}

/** Both banks as participants that try, confirm and cancel. */
export type TccBanks = Readonly<Record<keyof Banks, TccResource<Session, typeof actions>>>

export function tccResourcesOf({ east, west }: Banks): TccBanks {
  return {
    east: new TccResource(new SqlFences(east.database), actions),
    west: new TccResource(new SqlFences(west.database), actions),
  }
}

/** Moves money from the east to the west. */
export async function tccTransfer(
  transaction: GlobalTransaction<TccBanks>,
  name: string,
  amount = 1,
): Promise<void> {
  await (await transaction.on('east')).move({ name, amount: -amount })
  await (await transaction.on('west')).move({ name, amount })
}
