import { type SqlConnection, type SqlDriver, sqlFailureOf, type SqlServer } from '@lockstep/drivers'
import { hasPooler, withCallerReserve } from '@lockstep/drivers/internal'
import { type Milliseconds, orAborted, type Signal } from '@lockstep/process'
import { withQueryTimeout } from '../query-timeout.ts'
import { connectionTo, type TransactionConnection, withBranchDeadline } from '../connection.ts'
import { checkMysqlServer, driverOf } from '../client-checks.ts'
import { interrupt } from '../interrupt.ts'
import { isRowLocked } from '../lock-wait.ts'
import type { LocalUse, SqlDatabase, SqlDialect, Statement } from '../port.ts'
import { StatementGuard } from '../statement-guard.ts'
import { isCausedByRows } from '../undecided/checked-statement.ts'
import { EarlyEndCheck } from './early-end-check.ts'
import { GlobalLockCheck } from './global-locks.ts'
import { boundariesOf } from './mysql-boundaries.ts'
import { mysqlUndecidedCheck } from './mysql-check.ts'
import {
  guardedSession,
  type MysqlConnection,
  type MysqlSession,
  type MysqlSource,
} from './mysql-session.ts'
import { statementOn } from './mysql-statement.ts'

const dialect: SqlDialect = {
  now: 'unix_timestamp()',
  name: 'varchar(191) character set ascii collate ascii_bin',
  counter: 'bigint auto_increment',
  text: 'longtext',
  forUpdate: 'for update',
  unlessExists: (key) => `on duplicate key update ${key} = ${key}`,
  // The default engine of a server may have no transactions.
  tableOptions: 'engine InnoDB',
  isName: (text) => text.length <= 191 && /^\p{ASCII}*$/u.test(text),
}

/** `ER_CANT_EXECUTE_IN_READ_ONLY_TRANSACTION` */
const writeWhileReadOnly = 1792

/** Local transactions in MariaDB or MySQL, by a pool of `mysql2/promise`. */
export class MysqlTransactions<Connection extends MysqlConnection = MysqlConnection>
  implements SqlDatabase<MysqlSession<Connection>>
{
  readonly dialect: SqlDialect = dialect
  /** @internal */
  readonly builtOn: SqlDriver<Connection>
  /** @internal */
  readonly options: { readonly isolation?: 'read committed' }

  /** Without `isolation`, transactions have the level of their connection. */
  constructor(
    pool: MysqlSource<Connection>,
    options: { readonly isolation?: 'read committed' } = {},
  ) {
    this.options = options
    this.builtOn = driverOf(pool, 'mysql')
  }

  create(sql: string): Promise<void> {
    return withCallerReserve(this.builtOn).create(sql)
  }

  transaction<Value>(
    timeoutMs: Milliseconds,
    work: (session: MysqlSession<Connection>, run: Statement) => Promise<Value>,
    use: LocalUse = {},
  ): Promise<Value> {
    const { branch, heard, isAt = false, kept, reader, globalLockCheck, assignments } = use
    return withBranchDeadline(branch ?? { timeoutMs }, async (deadline) => {
      await orAborted(checkMysqlServer(this.builtOn), deadline)
      const { completion, autocommits } = await orAborted(this.builtOn.defaults(), deadline)
      const direct = assignments === undefined ? undefined : await this.#directServer(deadline)
      const { begin, commit, rollback } = boundariesOf({
        isolation: this.options.isolation,
        assignments,
        isReadOnly: use.isReadOnly === true,
        isBare: use.isBare === true && autocommits,
        completion,
        direct,
      })
      const connect = (): Promise<TransactionConnection<Connection>> =>
        connectionTo(this.builtOn, deadline, branch)
      const connection = await (kept?.lend(connect) ?? connect())
      const guard = new StatementGuard()
      const locks = isAt
        ? undefined
        : new GlobalLockCheck(this.builtOn, connection, { id: branch?.id, globalLockCheck })
      const earlyEndCheck = isAt ? undefined : new EarlyEndCheck(connection)
      const run = statementOn(connection, guard, direct && this.builtOn)
      const begunWork = async (): Promise<Value> => {
        for (const sql of begin) await run(sql)
        const check = locks ?? (reader && mysqlUndecidedCheck(this.builtOn, connection, reader))
        const hooks = { ...(heard && { heard }), earlyEndCheck }
        return await work(guardedSession(connection.client, guard, check, hooks), run)
      }
      try {
        const value = await orAborted(begunWork(), deadline)
        guard.closeForCommit()
        await earlyEndCheck?.beforeCommit()
        await locks?.beforeCommit()
        for (const sql of commit) await withQueryTimeout(connection.query(sql))
        connection.release()
        return value
      } catch (error) {
        guard.close()
        const reported = guard.isBusy ? error : ((await earlyEndCheck?.explain(error)) ?? error)
        // The server rolls back what a closed connection left. After a failure or a timeout, the work could
        // not reset its variables. But an AT statement often waits or meets a duplicate key, and should not need a
        // new connection each time.
        const isUsable = !guard.hasFailed || (isAt && isOrdinaryFailure(error))
        const resets = reader?.attempts?.takeResets() ?? []
        if (guard.isBusy) await interrupt(this.builtOn, connection)
        else if (isUsable && !deadline.aborted) await rollBack(connection, [...resets, ...rollback])
        else connection.release(true)
        throw reported
      }
    })
  }

  /** @internal */
  async tryReadOnly<Value>(
    timeoutMs: Milliseconds,
    query: (session: MysqlSession<Connection>) => Promise<Value>,
  ): Promise<{ readonly value: Value } | undefined> {
    // A proxy may send a read-only transaction to a replica.
    const direct = await withBranchDeadline({ timeoutMs }, (signal) => this.#directServer(signal))
    if (direct === undefined) return undefined
    try {
      return { value: await this.transaction(timeoutMs, query, { isAt: true, isReadOnly: true }) }
    } catch (error) {
      if (Reflect.get(Object(error), 'errno') === writeWhileReadOnly) return undefined
      throw error
    }
  }

  /** `undefined` behind a proxy. */
  async #directServer(deadline: Signal): Promise<SqlServer | undefined> {
    const isPooled = await orAborted(hasPooler(this.builtOn, deadline), deadline)
    return isPooled ? undefined : await this.builtOn.server()
  }
}

function isOrdinaryFailure(error: unknown): boolean {
  return isRowLocked(error) || isCausedByRows(error) || sqlFailureOf(error) === 'conflict'
}

async function rollBack(connection: SqlConnection, statements: readonly string[]): Promise<void> {
  try {
    for (const sql of statements) await withQueryTimeout(connection.query(sql))
    connection.release()
  } catch {
    connection.release(true)
  }
}
