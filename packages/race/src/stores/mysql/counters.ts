import { messageOf } from '@lockstep/process/async'
import { RaceError } from '../../race-error.ts'
import { isNamedBy } from './catalog.ts'
import { ignoreRefusal, isRefusal, quoted, type SqlClient } from './client.ts'

/** A table's `AUTO_INCREMENT`, or a sequence of MariaDB. */
interface Counter {
  readonly id: string
  readonly isSequence: boolean
  readonly next: bigint
}

/**
 * Gives the setup the same ids each time, since the requests may name them. Afterwards each counter goes on from where
 * it was: the requests' own ids must differ between serial runs, or a gap after a rollback would pass for wrong data.
 */
export class Counters {
  readonly #client: SqlClient
  readonly #scope: string
  readonly #endTransactions: () => Promise<void>
  /** The counters that the first setup advanced, as they were before it. */
  #drawn: readonly Counter[] | undefined

  /** An open transaction would block the change of a counter, so `endTransactions` is called before it. */
  constructor(client: SqlClient, scope: string, endTransactions: () => Promise<void>) {
    this.#client = client
    this.#scope = scope
    this.#endTransactions = endTransactions
  }

  get hasSetupIds(): boolean {
    return (this.#drawn?.length ?? 0) > 0
  }

  /** Resolves with what puts the counters back, once the rows that drew from them are gone. */
  async save(): Promise<() => Promise<void>> {
    const before = await this.#read(() => false)
    return async () => {
      for (const now of (await this.#read(() => false)).values()) {
        const earlier = before.get(now.id) ?? now
        if (earlier.next !== now.next) await this.#set(earlier)
      }
    }
  }

  async withSameIds(keep: (name: string) => boolean, setUp: () => Promise<void>): Promise<void> {
    if (this.#drawn?.length === 0) return setUp()
    const before = await this.#read(keep)
    for (const counter of this.#drawn ?? []) await this.#set(counter)
    await setUp()
    const after = await this.#read(keep)
    this.#drawn ??= [...after.values()].flatMap((counter) => {
      const first = before.get(counter.id) ?? {
        ...counter,
        next: counter.isSequence ? counter.next : 1n,
      }
      return first.next === counter.next ? [] : [first]
    })
    for (const { id, next: first } of this.#drawn) {
      // A sequence may count down.
      const distanceOf = ({ next }: Counter): bigint => (next < first ? first - next : next - first)
      const [earlier, now] = [before.get(id), after.get(id)]
      if (earlier && now && distanceOf(earlier) > distanceOf(now)) await this.#set(earlier)
    }
  }

  async #read(keep: (name: string) => boolean): Promise<ReadonlyMap<string, Counter>> {
    const rows = await this.#client.rows(
      `select table_schema, table_name, auto_increment from information_schema.tables
       where table_schema ${this.#scope} and (auto_increment > 0 or table_type = 'SEQUENCE')`,
    )
    const counters = new Map<string, Counter>()
    for (const row of rows) {
      const [database, table] = [String(row[0]), String(row[1])]
      if (isNamedBy(keep, { database, table })) continue
      const id = quoted(database, table)
      // A sequence that has run out refuses.
      const next = row[2] ?? (await this.#peek(id).catch(ignoreRefusal))
      if (next) counters.set(id, { id, isSequence: row[2] === null, next: BigInt(next) })
    }
    return counters
  }

  /** A sequence shows only the end of its cache, so its next value is drawn and put back. */
  async #peek(id: string): Promise<string | undefined> {
    await this.#endTransactions()
    await this.#client.run(`lock tables ${id} write`)
    try {
      const [next] = await this.#client.column(`select nextval(${id})`)
      await this.#client.run(`alter sequence ${id} restart with ${next}`)
      return next
    } finally {
      await this.#client.run('unlock tables')
    }
  }

  async #set({ id, isSequence, next }: Counter): Promise<void> {
    await this.#endTransactions()
    const sql = isSequence
      ? `alter sequence ${id} restart with ${next}`
      : `alter table ${id} auto_increment = ${next}`
    await this.#client.run(sql).catch((error: unknown) => {
      if (!isRefusal(error)) throw error
      throw new RaceError(
        'no-server',
        `The counter of ${id} could not be reset: ${messageOf(error)}`,
      )
    })
  }
}
