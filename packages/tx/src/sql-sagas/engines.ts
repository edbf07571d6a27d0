import type { Milliseconds } from '@lockstep/process'
import type { Statements } from './statements.ts'

/**
 * The processes of one application, in the table `lockstep_saga_engine`. Their leases run by the database's clock.
 *
 * A lease only says when others may take over. Safety does not depend on it: the row of a saga refuses every write
 * of a former owner.
 */
export class Engines {
  readonly #sql: Statements
  readonly #app: string

  constructor(sql: Statements, app: string) {
    this.#sql = sql
    this.#app = app
  }

  async renew(incarnation: string, plans: readonly string[], leaseMs: Milliseconds): Promise<void> {
    const sql = this.#sql
    const expires = `${sql.nowMs} + ${Math.ceil(leaseMs)}`
    const renew = `update lockstep_saga_engine set expires = ${expires} where life = ?`
    if ((await sql.run(renew, [incarnation])).changed > 0) return
    const insert = `insert into lockstep_saga_engine (life, app, plans, expires) values (?, ?, ?, ${expires})`
    await sql.run(`${insert} ${sql.dialect.unlessExists('life')}`, [
      incarnation,
      this.#app,
      plans.join(),
    ])
  }

  async leave(incarnation: string): Promise<void> {
    await this.#sql.run('delete from lockstep_saga_engine where life = ?', [incarnation])
  }

  async removeExpired(): Promise<void> {
    await this.#sql.run(`delete from lockstep_saga_engine where expires < ${this.#sql.nowMs}`)
  }

  /** The plans that any live process can run. */
  async plans(): Promise<readonly string[]> {
    const sql = `select plans from lockstep_saga_engine where app = ? and expires > ${this.#sql.nowMs}`
    const { rows } = await this.#sql.run(sql, [this.#app])
    return [...new Set(rows.flatMap(({ plans }) => plans?.match(/\w+/g) ?? []))]
  }
}
