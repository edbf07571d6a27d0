/**
 * Tells whether DDL has touched a table, which is much cheaper than a query of `information_schema`.
 *
 * MySQL prepares a statement again after any DDL on one of its tables, triggers included. It fixes the type of a user
 * variable only when it prepares. So:
 *
 * 1. The probe, a query that names the table and returns a variable, is prepared while the variable is the integer 1.
 * 2. The variable becomes the string 'changed'. The probe casts it to an integer, and returns 0.
 * 3. After DDL the server prepares the probe again, and it returns 'changed'.
 *
 * Only 0 means unchanged. So whatever else prepares the probe again, or resets the variable, is a false alarm at worst.
 */
import { type SqlConnection, sqlFailureOf } from '@lockstep/drivers'
import { hexLiteral, isPermissionDenied } from '@lockstep/drivers/internal'
import type { StatementGuard } from '../statement-guard.ts'
import { inBackticks } from '../undecided/tokens.ts'
import type { PreparedQueries } from './prepared-queries.ts'

const variable = '@lockstep_probe'
const [unchanged, changed] = ['0', 'changed']

/** The result of the self-test. After a failover, the connections of one pool may lead to different servers. */
const isSupportedBy = new WeakMap<object, boolean>()

/** The version is part of the text. So a probe that is still prepared as in step 1 vouches for exactly that one. */
const probeOf = (table: string, version: string): string =>
  `select ${variable} as probe, count(*) from ${inBackticks(table)} where false limit 1 /* ${hexLiteral(version)} */`

/** The probes of one connection. */
export class DdlProbe {
  readonly #connection: SqlConnection
  readonly #prepared: PreparedQueries
  readonly #guard: StatementGuard

  constructor(connection: SqlConnection, prepared: PreparedQueries, guard: StatementGuard) {
    this.#connection = connection
    this.#prepared = prepared
    this.#guard = guard
  }

  /** Whether a table is at a version. `verify` decides, unless it has done so before and no DDL has followed. */
  async isAtVersion(
    table: string,
    version: string,
    verify: () => Promise<boolean>,
  ): Promise<boolean> {
    const { session, canClose } = this.#prepared
    if (!isSupportedBy.has(session))
      isSupportedBy.set(session, canClose && (await this.#guard.run(() => this.#selfTest())))
    if (isSupportedBy.get(session) !== true) return await verify()
    const sql = probeOf(table, version)
    if ((await this.#guard.run(() => this.#result(sql))) === unchanged) return true
    let isVerified = false
    try {
      // In this order, DDL in between is noticed the next time.
      await this.#guard.run(() => this.#prepare(sql))
      isVerified = await verify()
      return isVerified
    } finally {
      if (!isVerified) this.#prepared.close(sql)
    }
  }

  /**
   * Whether the server keeps a variable's type, and chooses it anew when it prepares again. MariaDB keeps none.
   * DDL would need rights, but a parameter of another type makes MySQL prepare again too.
   */
  async #selfTest(): Promise<boolean> {
    const sql = `select ${variable} as probe, concat(?) limit 1`
    await this.#prepare(sql, ['text'])
    const passes =
      (await this.#result(sql, ['text'])) === unchanged &&
      (await this.#result(sql, [0.5])) === changed
    this.#prepared.close(sql)
    return passes
  }

  async #prepare(sql: string, values?: readonly string[]): Promise<void> {
    this.#prepared.close(sql)
    await this.#connection.query(`set ${variable} = 1`)
    await this.#result(sql, values)
    await this.#connection.query(`set ${variable} = '${changed}'`)
  }

  /** `undefined` if the probe cannot run, as when the table is gone, or the account may only insert into it. */
  async #result(sql: string, values?: readonly (string | number)[]): Promise<string | undefined> {
    try {
      const [row] = (await this.#prepared.execute(sql, values)) ?? []
      return row && String(row['probe'])
    } catch (error) {
      if (isPermissionDenied(error) || sqlFailureOf(error) === 'missing-table') return undefined
      throw error
    }
  }
}
