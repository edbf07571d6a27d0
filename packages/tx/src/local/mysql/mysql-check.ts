import type { SqlConnection, SqlDriver } from '@lockstep/drivers'
import type { Reader } from '../undecided/reader.ts'
import { UndecidedCheck } from '../undecided/undecided-check.ts'
import { hasWarning, MysqlUndoLog } from './mysql-undo-log.ts'

/** `ER_WARNING_NOT_COMPLETE_ROLLBACK`: the transaction has changed a table without transactions. */
const incompleteRollback = '1196'

/** The check for the transaction on a connection. */
export function mysqlUndecidedCheck(
  driver: SqlDriver,
  connection: SqlConnection,
  reader: Reader,
): UndecidedCheck {
  return new UndecidedCheck(
    {
      log: new MysqlUndoLog(driver, connection, reader),
      locksDuplicates: true,
      countRows(result) {
        const [found] = result as readonly [
          { readonly affectedRows?: number; readonly info?: string },
        ]
        if (Array.isArray(found)) return found.length
        return Number(/^Rows matched: (\d+)/.exec(found.info ?? '')?.[1] ?? found.affectedRows)
      },
      query: (sql) => connection.query(sql),
      // A release would change what `row_count()` tells the application.
      keepsSavepoint: true,
      wasRollbackPartial: () => hasWarning(connection, incompleteRollback),
    },
    reader,
  )
}
