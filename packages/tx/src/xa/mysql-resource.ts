import type { Branch, BranchEnd, BranchKey, BranchOptions, Resource } from '../core/resource.ts'
import { MysqlBranch, xidOf } from './mysql-branch.ts'
import type { MysqlConnection, MysqlSession } from '../sql/mysql/mysql-session.ts'
import { Orphans, ownerLock } from './mysql-orphans.ts'

/** The functions of a pool of `mysql2/promise` that this package uses. */
export interface MysqlPool<Connection extends MysqlConnection = MysqlConnection> {
  getConnection(): Promise<Connection>
}

/** The errors of an `XA` statement, by their numbers. */
const xaErrors = {
  /** The server has no such transaction, or its owner is still connected. */
  unknown: 1397,
  /** The prepared part had changed no row, so the server rolled it back when its owner left. */
  unchanged: 1402,
} as const

/**
 * A MariaDB or MySQL database, by its `XA` statements. MariaDB needs version 10.5 or later: earlier versions forget a
 * promise when the program disconnects.
 *
 * These servers cannot prove how a part ended. If a decided part is gone, the coordinator takes it
 * for committed. So it cannot see that somebody rolled the part back by hand.
 */
export class MysqlResource<Connection extends MysqlConnection = MysqlConnection>
  implements Resource<MysqlSession<Connection>>
{
  readonly #pool: MysqlPool<Connection>
  /**
   * The connections of the parts that this process has prepared. Only the owner can end such a part
   * while it is connected.
   */
  readonly #owners = new Map<string, Connection>()
  readonly #orphans = new Orphans()

  constructor(pool: MysqlPool<Connection>) {
    this.#pool = pool
  }

  async begin({ id }: BranchOptions): Promise<Branch<MysqlSession<Connection>>> {
    const connection = await this.#pool.getConnection()
    try {
      await connection.query(`xa start ${xidOf(id)}`)
    } catch (error) {
      connection.destroy()
      throw error
    }
    return new MysqlBranch(connection, id, {
      prepared: () => this.#owners.set(id, connection),
      rollback: () => this.finish({ id, evidence: '' }, 'rollback'),
    })
  }

  async prepared(prefix: string): Promise<readonly string[]> {
    const connection = await this.#pool.getConnection()
    try {
      return await this.#orphans.search(connection, prefix)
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
    const connection = owner ?? (await this.#pool.getConnection())
    try {
      await connection.query(`xa ${decision} ${xidOf(branch.id)}`)
      await owner?.query(`do release_lock(${ownerLock})`, [branch.id])
      connection.release()
      return done
    } catch (error) {
      // If the owner disconnects, everybody else can end the part.
      if (owner === undefined) connection.release()
      else connection.destroy()
      const { errno } = error as { readonly errno?: unknown }
      if (errno === xaErrors.unchanged) return done
      if (errno !== xaErrors.unknown) throw error
      return (await this.endOf(branch)) === 'open' ? 'open' : done
    }
  }

  async endOf({ id }: BranchKey): Promise<BranchEnd> {
    return (await this.prepared(id)).includes(id) ? 'open' : 'unknown'
  }
}
