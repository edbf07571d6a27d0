/** Runs a case on plain connections, with literals in the place of parameters. Nothing here imports Lockstep. */
import { setTimeout as sleep } from 'node:timers/promises'
import { createConnection, escape } from 'mysql2/promise'
import { Client, escapeLiteral } from 'pg'
import { type Case, isCompensated, type Method, resetOn, type Step, type Value } from './methods.ts'
import { linesOf, type MethodOutcome, type Outcome, type StepResult } from './outcome.ts'

export interface Plain {
  readonly isPostgres: boolean
  readonly id: string
  query(sql: string): Promise<StepResult>
  close(): Promise<void>
}

export async function connect(url: string): Promise<Plain> {
  if (url.startsWith('mysql')) {
    const client = await createConnection({ uri: url, supportBigNumbers: true })
    const query = async (sql: string) => {
      const [result] = await client.query(sql)
      return Array.isArray(result) ? linesOf(result) : result.affectedRows
    }
    return { isPostgres: false, id: String(client.threadId), query, close: () => client.end() }
  }
  const client = new Client({ connectionString: url })
  await client.connect()
  const query = async (sql: string) => {
    const { command, rows, rowCount } = await client.query(sql)
    return command === 'SELECT' ? linesOf(rows) : (rowCount ?? 0)
  }
  const id = String(await query('select pg_backend_pid()'))
  return { isPostgres: true, id, query, close: () => client.end() }
}

export async function resetRows(plain: Plain) {
  const reset = resetOn(plain.isPostgres ? 'postgres' : 'mariadb')
  for (const sql of ['begin', ...reset, 'commit']) await plain.query(sql)
}

export async function rowsIn(plain: Plain) {
  const rowsOf = (table: string) => plain.query(`select * from ${table} order by 1`)
  const lasting = plain.isPostgres ? '(select last_value, is_called from place) place' : 'journal'
  return [await rowsOf('offer'), await rowsOf('coupon'), await rowsOf(lasting)].flat().map(String)
}

/** JavaScript has no decimal type, so an amount is a number also if it comes as a string. */
function literalOf({ isPostgres }: Plain, name: string, value: Value) {
  if (name === 'amount' || typeof value === 'bigint') return String(value)
  return isPostgres && typeof value === 'string' ? escapeLiteral(value) : escape(value)
}

class PlainMethod {
  readonly outcome: MethodOutcome = { results: [], end: 'open' }
  readonly #plain: Plain
  readonly #method: Method

  constructor(plain: Plain, method: Method) {
    this.#plain = plain
    this.#method = method
  }

  async begin() {
    if (this.#plain.isPostgres) return await this.#plain.query('begin')
    const level = this.#method.mode === 'at' ? 'read committed' : 'repeatable read'
    await this.#plain.query(`set session transaction isolation level ${level}`)
    return await this.#plain.query('set autocommit = 0')
  }

  /** Runs further steps, until this many have run or one has failed. */
  async runUntil(count = Infinity) {
    if (this.outcome.end !== 'open') return
    try {
      for (const step of this.#method.steps.slice(this.outcome.results.length, count))
        this.outcome.results.push(await this.#run(step))
    } catch (error) {
      this.outcome.end = (error as { code: string }).code
      await this.#plain.query('rollback')
    }
  }

  async endLocally() {
    if (this.outcome.end !== 'open') return
    const { ends } = this.#method
    this.outcome.end = ends === 'commits' ? 'committed' : 'rolled back'
    await this.#plain.query(ends === 'commits' || this.#needsCancel ? 'commit' : 'rollback')
  }

  async compensate() {
    if (!this.#needsCancel) return
    await this.begin()
    for (const step of this.#method.cancel) await this.#run(step)
    await this.#plain.query('commit')
  }

  get #needsCancel() {
    const hasTried = this.#method.ends === 'caller throws' && this.outcome.end === 'rolled back'
    return hasTried && isCompensated(this.#method)
  }

  #run({ sql, values }: Step) {
    return this.#plain.query(
      sql.replaceAll(/#\{(\w+)\}/g, (_, name) =>
        literalOf(this.#plain, name, values[name] ?? null),
      ),
    )
  }
}

/** The server's own list of lock waits. MySQL's `innodb_trx` is a cache, which frequent reads never refresh. */
async function isWaiting(admin: Plain, { id }: Plain) {
  if (admin.isPostgres)
    return String(await admin.query(`select cardinality(pg_blocking_pids(${id}))`)) !== '0'
  const status = String(await admin.query('show engine innodb status'))
  const transactions = status.slice(status.indexOf('LIST OF TRANSACTIONS'))
  return new RegExp(`^LOCK WAIT .*\\n\\w+ thread id ${id},`, 'm').test(transactions)
}

/** The second method sends `overlap` statements before the first one ends, unless one of them waits for a lock. */
export async function runPlainly(
  [admin, one, other]: readonly [Plain, Plain, Plain],
  given: Case,
  overlap: number,
): Promise<Outcome> {
  await resetRows(admin)
  const first = new PlainMethod(one, given.first)
  const second = given.second && new PlainMethod(other, given.second)
  await first.begin()
  await first.runUntil()
  await second?.begin()
  const early = Promise.resolve(second?.runUntil(overlap)).then(() => true)
  while (!(await Promise.race([early, sleep(2, false)]))) if (await isWaiting(admin, other)) break
  await first.endLocally()
  if (given.lock === 'shared') await first.compensate()
  await early
  await second?.runUntil()
  await second?.endLocally()
  await second?.compensate()
  if (given.lock !== 'shared') await first.compensate()
  return { methods: [first.outcome, second?.outcome ?? []].flat(), rows: await rowsIn(admin) }
}
