import { type SqlConnection, type SqlDriver, sqlFailureOf } from '@lockstep/drivers'
import { withReserve } from '@lockstep/drivers/internal'
import { type Milliseconds, orAborted, systemClock } from '@lockstep/process'
import type { Branch, BranchEnd, BranchKey, BranchOptions, Resource } from '../core/resource.ts'
import { resourceDrivers } from '../core/resource-drivers.ts'
import { withQueryTimeout, queryTimeoutMs } from '../local/query-timeout.ts'
import { connectionTo, withBranchDeadline } from '../local/connection.ts'
import { checkMysqlServer, driverOf } from '../local/client-checks.ts'
import { interrupt } from '../local/interrupt.ts'
import { type GlobalLockOptions, parseGlobalLockCheck } from '../local/lock-wait.ts'
import { GlobalLockCheck } from '../local/mysql/global-locks.ts'
import { MysqlBranch, xidOf } from './mysql-branch.ts'
import type { MysqlConnection, MysqlSession, MysqlSource } from '../local/mysql/mysql-session.ts'
import { Orphans, ownerLock, preparedIn } from './mysql-orphans.ts'

/** The prepared branch of a service keeps its connection for this time. */
const ownedMs: Milliseconds = 2_000

/**
 * A MariaDB or MySQL database, by its `XA` statements. MariaDB needs version 10.5 or later: earlier versions
 * forget a prepared branch when the application disconnects.
 *
 * These servers cannot prove how a branch ended. If a decided branch is gone, the coordinator assumes that it
 * committed. So it cannot see that somebody rolled the branch back by hand.
 */
export class MysqlResource<Connection extends MysqlConnection = MysqlConnection>
  implements Resource<MysqlSession<Connection>>
{
  readonly #driver: SqlDriver<Connection>
  /** The connections of this process's prepared branches. While one is open, no other can end its branch. */
  readonly #owners = new Map<string, SqlConnection>()
  readonly #orphans = new Orphans()
  readonly #globalLockCheck: GlobalLockOptions['globalLockCheck']
  #mayRecover = false

  constructor(pool: MysqlSource<Connection>, options?: GlobalLockOptions) {
    this.#globalLockCheck = parseGlobalLockCheck(options)
    this.#driver = driverOf(pool, 'mysql')
    resourceDrivers.set(this, this.#driver)
  }

  /** @throws {TxError} `invalid-option` if the user may not recover prepared branches, or a crash could lose them. */
  async check(): Promise<void> {
    await checkMysqlServer(this.#driver)
    await preparedIn(this.#driver)
  }

  async begin(options: BranchOptions): Promise<Branch<MysqlSession<Connection>>> {
    const { id } = options
    await this.#driver.require('XA', { MariaDB: '10.5' })
    const connection = await withBranchDeadline(options, async (deadline) => {
      await orAborted(checkMysqlServer(this.#driver), deadline)
      return connectionTo(this.#driver, deadline, options)
    })
    try {
      // The database may have been down when the coordinator opened.
      if (!this.#mayRecover) await preparedIn(connection)
      this.#mayRecover = true
      if (options.isReadOnly === true) await connection.query('set transaction read only')
      await connection.query(`xa start ${xidOf(id)}`)
    } catch (error) {
      connection.release(true)
      throw error
    }
    return new MysqlBranch(connection, id, {
      isReadOnly: options.isReadOnly === true,
      locks: new GlobalLockCheck(this.#driver, connection, {
        id,
        globalLockCheck: this.#globalLockCheck,
      }),
      prepared: () => {
        this.#owners.set(id, connection)
        if (options.isDetached === true) void this.#disownLater(id)
      },
      rollback: () => this.finish({ id, evidence: '' }, 'rollback'),
      interrupt: () => interrupt(this.#driver, connection),
    })
  }

  async prepared(prefix: string): Promise<readonly string[]> {
    const connection = await this.#connect()
    try {
      return await withQueryTimeout(this.#orphans.search(connection, prefix))
    } catch (error) {
      connection.release(true)
      throw error
    } finally {
      connection.release()
    }
  }

  async finish(branch: BranchKey, decision: 'commit' | 'rollback'): Promise<BranchEnd> {
    const done = decision === 'commit' ? 'committed' : 'rolled-back'
    const owner = this.#owners.get(branch.id)
    this.#owners.delete(branch.id)
    if (owner === undefined && !(await this.#orphans.adopt(branch.id))) {
      if ((await this.endOf(branch)) !== 'open') return done
      if (!(await this.#orphans.adopt(branch.id))) return 'open'
    }
    // Without autocommit a session counts as inside a transaction, where it cannot end another one.
    const isChanged = owner === undefined && !(await this.#driver.defaults()).autocommits
    const connection = owner ?? (await this.#connect())
    try {
      if (isChanged) await connection.query('set autocommit = 1')
      await withQueryTimeout(connection.query(`xa ${decision} ${xidOf(branch.id)}`))
      await owner?.query(`do release_lock(${ownerLock})`, [branch.id])
      connection.release(isChanged)
      return done
    } catch (error) {
      // If the owner disconnects, any other connection can end the branch.
      const failure = sqlFailureOf(error)
      connection.release(owner !== undefined || isChanged || failure === undefined)
      if (failure === 'empty-transaction') return done
      if (failure !== 'missing-transaction') throw error
      return (await this.endOf(branch)) === 'open' ? 'open' : done
    }
  }

  async endOf({ id }: BranchKey): Promise<BranchEnd> {
    return (await this.prepared(id)).includes(id) ? 'open' : 'unknown'
  }

  /** Disconnects after `ownedMs`. The decision may go to another replica, which cannot end the branch until then. */
  async #disownLater(id: string): Promise<void> {
    await systemClock.sleep(ownedMs, { background: true })
    this.#owners.get(id)?.release(true)
    this.#owners.delete(id)
  }

  /** The waiters of a prepared branch may have taken all connections of the pool. */
  #connect(): Promise<SqlConnection> {
    return withBranchDeadline({ timeoutMs: queryTimeoutMs }, (deadline) =>
      withReserve(this.#driver).connect(deadline),
    )
  }
}
