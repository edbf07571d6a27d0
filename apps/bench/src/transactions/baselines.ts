import type { Pool, PoolClient } from 'pg'

/** The databases of a transfer. */
export interface Banks {
  readonly east: Pool
  readonly west: Pool
}

/** Moves money between the accounts with this number. */
export type Transfer = (account: number) => Promise<unknown>

export const updateBalance = 'update account set balance = balance + $2 where id = $1'

let transactionCount = 0

async function onBoth(
  { east, west }: Banks,
  work: (client: PoolClient, amount: number) => Promise<unknown>,
): Promise<void> {
  const clients = await Promise.all([east.connect(), west.connect()])
  try {
    await Promise.all(clients.map((client, side) => work(client, side === 0 ? -1 : 1)))
  } finally {
    for (const client of clients) client.release()
  }
}

/**
 * Two-phase commit with the statements of PostgreSQL, and without a decision log: after a crash nobody knows
 * which transactions to commit.
 */
export function manualTwoPhaseCommit(banks: Banks): Transfer {
  return async (account) => {
    const name = `by hand ${++transactionCount}`
    await onBoth(banks, async (client, amount) => {
      await client.query('begin')
      await client.query(updateBalance, [account, amount])
      await client.query(`prepare transaction '${name} ${amount}'`)
    })
    await Promise.all([
      banks.east.query(`commit prepared '${name} -1'`),
      banks.west.query(`commit prepared '${name} 1'`),
    ])
  }
}

/** The undo log table of `manualUndoLog`. */
export const undoTable = 'create table undo (name text, id int, before text)'

/**
 * Commits at once, and keeps the old row until both databases have committed. It does not check whether
 * another transaction has changed the row.
 */
export function manualUndoLog(banks: Banks): Transfer {
  return async (account) => {
    const name = `by hand ${++transactionCount}`
    await onBoth(banks, async (client, amount) => {
      await client.query('begin')
      const old = 'select account::text as row from account where id = $1 for update'
      const { rows } = await client.query<{ row: string }>(old, [account])
      await client.query(updateBalance, [account, amount])
      await client.query('insert into undo values ($1, $2, $3)', [name, account, rows[0]?.row])
      await client.query('commit')
    })
    const deleteUndo = 'delete from undo where name = $1'
    await Promise.all([banks.east.query(deleteUndo, [name]), banks.west.query(deleteUndo, [name])])
  }
}
