import { setTimeout as sleep } from 'node:timers/promises'
import { messageOf } from '@lockstep/process/async'
import { escape } from 'mysql2/promise'
import { withBodies } from '../../file/invariant.ts'
import { mistakeAt } from '../../file/mistake.ts'
import type { Cleanup } from '../../processes/cleanup.ts'
import { tokenize } from '../../proxy/sql/tokens.ts'
import { oneLine } from '../../proxy/text.ts'
import type { Statement } from '../../statement.ts'
import type { Address } from '../address.ts'
import type { StartContext } from '../context.ts'
import { Footprint } from '../footprint.ts'
import type { Contents, Snapshot } from '../stores.ts'
import { administratorOf, createAccount } from './account.ts'
import { Catalog, isNamedBy } from './catalog.ts'
import { ignoreRefusal, isRefusal, quoted, SqlClient } from './client.ts'
import { Counters } from './counters.ts'
import { readDefinitions } from './definitions.ts'
import { databaseNamedBy, otherDatabases } from './other-databases.ts'
import { loadConfinedSchema, loadSchema, type SchemaStatement } from './schema.ts'
import { TableCopies } from './table-copies.ts'
import { TableReader } from './table-reader.ts'
import { startMysql } from './throwaway.ts'
import { killThreads, openTransactions, preparedBranches, rollBack } from './transactions.ts'

interface Parts {
  /** The service's login. */
  readonly address: Address
  readonly isGiven: boolean
  readonly version: string
  readonly administrator: SqlClient
  /** Read-only, with the service's privileges and the server's defaults. */
  readonly reader: SqlClient
  /** The databases of a given server that are open to every user. */
  readonly open: readonly string[]
  readonly cleanup: Cleanup
}

interface Thread {
  readonly id: number
  readonly database: string | undefined
  readonly state: string
}

/** How long an open transaction may take to end by itself. It may be a poller's, and a kill would break its pool. */
const graceMs = 250
/** `GET_LOCK`, metadata locks and table locks. */
const lockWait = /^User lock$|^Waiting for .* lock$/
/** Rows go back exactly as they were, in any order, and no copy takes a lock. MySQL would cache `AUTO_INCREMENT` for a day. */
const restoringSession = [
  "set sql_mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES', time_zone = '+00:00', autocommit = 1",
  'set foreign_key_checks = 0, sql_safe_updates = 0, lock_wait_timeout = 10, innodb_lock_wait_timeout = 10',
  'set sql_quote_show_create = 1 /*!80003 , information_schema_stats_expiry = 0 */',
  'set session transaction isolation level read committed',
]

/** The search's tables: all those of a throwaway server, or one database of a given one. */
export class MysqlStore {
  readonly address: Address
  readonly version: string
  readonly footprint: Footprint
  readonly counters: Counters
  readonly #catalog: Catalog
  readonly #tableReader: TableReader
  readonly #parts: Parts
  readonly #copies: TableCopies
  /** The service's XA branches on a given server, where `XA RECOVER` does not tell them from those of others. */
  readonly #branches = new Map<string, () => void>()

  private constructor(parts: Parts) {
    this.#parts = parts
    this.address = parts.address
    this.version = parts.version
    this.#catalog = new Catalog(
      parts.administrator,
      parts.isGiven ? parts.address.database : undefined,
    )
    const { scope } = this.#catalog
    this.footprint = new Footprint(() => readDefinitions(parts.administrator, scope))
    this.counters = new Counters(parts.administrator, scope, () => this.#endTransactions())
    this.#copies = new TableCopies(parts.administrator, this.#catalog, this.footprint)
    this.#tableReader = new TableReader(parts.administrator, this.#copies)
  }

  static async open(
    url: string | undefined,
    schema: readonly SchemaStatement[],
    context: StartContext,
  ): Promise<MysqlStore> {
    const { cleanup, signal } = context
    const isGiven = url !== undefined
    let address = isGiven ? await createAccount(url, context) : await startMysql(context)
    const administrator = await SqlClient.connect(isGiven ? administratorOf(url) : address, {
      signal,
      multipleStatements: true,
    })
    cleanup.defer(() => administrator.close())
    if (isGiven) await loadConfinedSchema(schema, address, administrator, signal)
    else address = { ...address, database: await loadSchema(schema, address, signal) }
    await administrator.run(...restoringSession)
    // This direct login also fills the cache of `caching_sha2_password`, without which a client would need TLS.
    const reader = await SqlClient.connect(address, { signal })
    cleanup.defer(() => reader.close())
    await reader.run('set session transaction read only')
    await reader.run('set autocommit = 1, lock_wait_timeout = 10')
    const [number = ''] = await reader.column('select version()')
    const version = `${/mariadb/i.test(number) ? 'MariaDB' : 'MySQL'} ${number.replace(/-.*/, '')}`
    const open = isGiven ? await otherDatabases(reader, address.database) : []
    return new MysqlStore({ address, isGiven, version, administrator, reader, open, cleanup })
  }

  async snapshot(): Promise<Snapshot> {
    await this.#followService()
    await this.footprint.onSnapshot()
    const saved = await this.#copies.save()
    return {
      restore: async (keep) => {
        await this.#endTransactions()
        await this.footprint.onReset()
        await this.#copies.restore(saved, keep)
      },
    }
  }

  forgetSnapshots(): void {
    this.#copies.forgetSnapshots()
  }

  async contents(skip: (name: string) => boolean): Promise<Omit<Contents, 'keys'>> {
    await this.footprint.refresh()
    const tables = await this.#catalog.tables()
    return this.#tableReader.read(tables.filter((table) => !isNamedBy(skip, table)))
  }

  async findMissedWrites(): Promise<boolean> {
    await this.footprint.refresh()
    return this.#copies.findMissedWrites()
  }

  async holds(invariant: string, after: readonly string[]): Promise<boolean | undefined> {
    const sql = withBodies(
      invariant,
      after.map((body) => escape(body)),
    )
    const rows = await this.#parts.reader.rows(sql).catch((error: unknown) => {
      throw isRefusal(error) ? mistakeAt('invariant', `fails: ${messageOf(error)}`) : error
    })
    const odd = rows.find((row) => row.length !== 1 || !['0', '1', null].includes(row[0] ?? null))
    if (odd !== undefined)
      throw mistakeAt(
        'invariant',
        `must give one column of 1 or 0, as "select count(*) <= 1 from orders" does, but gave (${odd.join(', ').slice(0, 100)}).`,
      )
    if (rows.some(([cell]) => cell === '0')) return false
    return rows.length > 0 && rows.every(([cell]) => cell === '1') ? true : undefined
  }

  async count(query: string): Promise<number | undefined> {
    const rows = await this.#parts.reader.rows(query).catch(ignoreRefusal)
    return rows ? Number(rows[0]?.[0]) : undefined
  }

  async threads(): Promise<ReadonlyMap<number, boolean>> {
    const transactions = await openTransactions(this.#parts.administrator)
    const threads = await this.#serviceThreads()
    return new Map(
      threads.map(({ id, state }) => [id, transactions.get(id) === true || lockWait.test(state)]),
    )
  }

  /** Why a connection of the service must not go on, if it could reach data that the search did not create. */
  async objectionToLogin(threadId: number): Promise<string | undefined> {
    const { administrator, address } = this.#parts
    const [[user, database] = []] = await administrator.rows(
      `select user, db from information_schema.processlist where id = ${threadId}`,
    )
    if (
      user === undefined ||
      (user === address.user && (database ?? address.database) === address.database)
    )
      return undefined
    const other = user === address.user ? `to the database ${database}` : `as ${user}`
    return `The service logged in ${other}. On a given server, it must use the user and the database that it gets, as in {{mysql.url}}.`
  }

  /** Why a statement must not reach a given server: no reset would undo it, and no comparison would see it. */
  objectionToStatement({ shape, text }: Statement): string | undefined {
    const { isGiven, open } = this.#parts
    if (!isGiven) return undefined
    // The text loses the end of a long list, and the shape the number in `test_1`.
    const other = databaseNamedBy(tokenize(`${shape}\n;${text}`, true), open)
    if (other === undefined) return undefined
    return `The service named the database ${other}, which the search did not create: ${oneLine(text, 200)}. On a given server, it must stay in the database that it gets. Leave "mysql" out for a throwaway server, where it may use any.`
  }

  /** Called with each statement that the server has executed for the service. */
  onExecuted({ text }: Statement): void {
    const [, verb, xid = ''] =
      /^xa (end|commit|rollback) ([^;]+?)(?: one phase)?;?$/i.exec(text) ?? []
    if (verb === undefined || !this.#parts.isGiven) return
    this.#forgetBranch(xid)
    // The reply to `XA PREPARE` may never arrive, so the statement before it counts.
    if (verb.toLowerCase() === 'end')
      this.#branches.set(xid, this.#parts.cleanup.add({ type: 'branch', xid }))
  }

  #forgetBranch(xid: string): void {
    this.#branches.get(xid)?.()
    this.#branches.delete(xid)
  }

  /** If the service uses another database than it was given, the invariant must read that one, or it would always hold. */
  async #followService(): Promise<void> {
    const used = (await this.#serviceThreads()).flatMap(({ database }) => database ?? [])
    const [other] = used
    if (other !== undefined && !this.#parts.isGiven && !used.includes(this.address.database))
      await this.#parts.reader.run(`use ${quoted(other)}`)
  }

  async #serviceThreads(): Promise<readonly Thread[]> {
    const { administrator, reader, address, isGiven } = this.#parts
    const users = isGiven
      ? `user = '${address.user}'`
      : "user not in ('system user', 'event_scheduler')"
    const rows = await administrator.rows(
      `select id, db, state from information_schema.processlist
       where ${users} and id not in (${administrator.threadId}, ${reader.threadId})`,
    )
    return rows.map(([id, database, state]) => ({
      id: Number(id),
      database: database ?? undefined,
      state: state ?? '',
    }))
  }

  async #endTransactions(): Promise<void> {
    const { administrator, isGiven, version } = this.#parts
    let open = [...(await openTransactions(administrator)).keys()]
    if (open.length > 0)
      open = (await this.#serviceThreads()).map(({ id }) => id).filter((id) => open.includes(id))
    for (const endMs = performance.now() + graceMs; open.length > 0 && performance.now() < endMs;) {
      await sleep(2)
      const current = await openTransactions(administrator)
      open = open.filter((id) => current.has(id))
    }
    await killThreads(administrator, open)
    const xids = isGiven
      ? [...this.#branches.keys()]
      : await preparedBranches(administrator, version.startsWith('MariaDB'))
    await rollBack(administrator, xids)
    for (const xid of xids) this.#forgetBranch(xid)
  }
}
