import { Saga } from '../../src/saga/definition.ts'
import { Barrier } from '../../src/saga/barrier.ts'
import { SqlFences } from '../../src/tcc/sql-fences.ts'
import type { Banks, Session } from './bank.ts'

/** A transfer that is undone if the west does not want it. */
export interface Order {
  readonly name: string
  readonly isWanted: boolean
}

async function book(session: Session, name: string, amount: number): Promise<void> {
  await session.query(`update account set balance = balance + ${amount} where id = 1`)
  await session.query(`insert into transfer values ('${name}')`)
}

async function bookBack(session: Session, name: string, amount: number): Promise<void> {
  await session.query(`update account set balance = balance - ${amount} where id = 1`)
  await session.query(`delete from transfer where name = '${name}'`)
}

/** Moves 1 from the east to the west, and then asks whether the west wants it. */
export function transferBetween({ east, west }: Banks): Saga<Order> {
  const inEast = new Barrier(new SqlFences(east.database))
  const inWest = new Barrier(new SqlFences(west.database))
  return Saga.named<Order>('transfer')
    .step('east', {
      run: ({ key, input }) => inEast.run(key, (session) => book(session, input.name, -1)),
      undo: ({ key, input }) => inEast.undo(key, (session) => bookBack(session, input.name, -1)),
    })
    .step('west', {
      after: [],
      run: ({ key, input }) => inWest.run(key, (session) => book(session, input.name, 1)),
      undo: ({ key, input }) => inWest.undo(key, (session) => bookBack(session, input.name, 1)),
    })
    .step('wanted', {
      run: async ({ input }) => {
        if (!input.isWanted) throw new Error('nobody wants this money')
      },
    })
}
