/**
 * After a cascade or a large change, a transaction has no list of its rows. But InnoDB keeps them locked. So if a
 * second connection can lock the rows under a global lock, none of them is the transaction's.
 */
import type { SqlDriver, TextRow } from '@lockstep/drivers'
import { hexLiteral, withReserve } from '@lockstep/drivers/internal'
import { withQueryTimeout } from '../query-timeout.ts'
import { inBackticks } from '../undecided/tokens.ts'
import { ownTable, unlimited } from './mysql-change-query.ts'
import { decodeField } from './mysql-images.ts'
import { type MysqlShape, readShape } from './mysql-shapes.ts'
import { queuedMs } from './mysql-undo-log.ts'

/** The first of `locks`, which have a `branch` and a `relation`, on whose rows somebody may hold a lock of InnoDB. */
export async function findHeldLock(
  driver: SqlDriver,
  database: string,
  locks: readonly TextRow[],
): Promise<TextRow | undefined> {
  const select = async (sql: string, end = ''): Promise<readonly TextRow[]> =>
    (await withQueryTimeout(withReserve(driver, queuedMs).query(`${sql} ${unlimited} ${end}`))).rows
  const share = (await driver.server())?.product === 'MySQL' ? 'for share' : 'lock in share mode'
  for (const relation of new Set(locks.map((lock) => String(lock['relation'])))) {
    const own = locks.filter((lock) => lock['relation'] === relation)
    const shape = await readShape(select, [database, relation].map(inBackticks))
    const rows = shape && (await select(rowsUnder(own, shape), `${share} nowait`).catch(() => []))
    if (rows?.length !== 1) return own[0]
  }
  return undefined
}

/** The limit keeps the undo records in a derived table, which the locking clause does not reach. */
function rowsUnder(locks: readonly TextRow[], shape: MysqlShape): string {
  const key = shape.columns.filter(({ isKey }) => isKey)
  const fields = key.map(
    ({ described }, at) => `${decodeField('row_key', at, described).value} as key${at}`,
  )
  const branches = locks.map(({ branch }) => hexLiteral(String(branch)))
  return `select count(*) from (
      select ${fields.join()} from ${ownTable(shape, 'change')}
      where relation = ${hexLiteral(shape.name)} and branch in (${branches.join()}) ${unlimited}
    ) locks straight_join ${inBackticks(shape.database)}.${inBackticks(shape.name)} held force index (primary)
    on ${key.map(({ name }, at) => `held.${inBackticks(name)} = locks.key${at}`).join(' and ')}`
}
