import type { SqlDriver } from '@lockstep/drivers'
import {
  type AtOptions,
  type GlobalLockOptions,
  type Resource,
  transactionsOf,
} from '../../src/index.ts'

export interface Session {
  query(sql: string, values?: unknown[]): Promise<unknown>
}

/** A database under test, of any dialect. */
export interface LivingDatabase {
  readonly dialect: SqlDriver['dialect']
  /** A client that knows nothing of Lockstep. */
  readonly plain: () => Session
  readonly driver: () => SqlDriver
  readonly at: (
    lockWaitMs: number,
    options?: AtOptions,
  ) => Resource<Session> & { resolve(branch: string, dirtyRows: 'keep' | 'restore'): Promise<void> }
  readonly xa?: (options?: GlobalLockOptions) => Resource<Session>
  readonly enable: (tables: readonly string[]) => Promise<unknown>
  readonly disable: (tables: readonly string[]) => Promise<unknown>
}

let branches = 0

/** Runs work in a branch that then waits for its decision. */
export async function undecided<Value>(
  resource: Resource<Session>,
  work: (session: Session) => Promise<Value>,
) {
  const id = `living${++branches}/db`
  const branch = await resource.begin({ id, timeoutMs: 60_000 })
  try {
    const value = await work(branch.session)
    const evidence = (await branch.changes()) ?? ''
    await branch.prepare()
    return {
      id,
      value,
      end: (decision: 'commit' | 'rollback') => resource.finish({ id, evidence }, decision),
    }
  } catch (error) {
    await branch.rollback()
    throw error
  }
}

/** Runs statements, in which `{1}` is a parameter with that JSON value. Returns the last one's rows, or their count. */
export async function send(
  { dialect }: LivingDatabase,
  session: Session,
  ...statements: readonly string[]
): Promise<unknown> {
  let outcome: unknown
  for (const statement of statements) {
    const values: unknown[] = []
    const sql = statement.replaceAll(/\{(.*?)\}/g, (_, json) => {
      values.push(JSON.parse(json))
      return dialect === 'postgres' ? `$${values.length}` : '?'
    })
    const result = Object(await session.query(sql, values))
    if (dialect === 'mysql') outcome = result[0].affectedRows ?? result[0]
    else
      outcome = sql.startsWith('select')
        ? result.rows.map((row: object) => ({ ...row }))
        : result.rowCount
  }
  return outcome
}

export const choices = ['conditions', 'keys'] as const

/** Ways to run statements. AT's attempts wait for `lockWaitMs`. */
export function trials(database: LivingDatabase, lockWaitMs = 0) {
  return {
    plain: (...statements: readonly string[]) => send(database, database.plain(), ...statements),
    /** Leaves them undecided in AT. Disposal rolls them back. */
    hold: async (...statements: readonly string[]) => {
      const held = await undecided(database.at(0), (db) => send(database, db, ...statements))
      return { ...held, [Symbol.asyncDispose]: async () => void (await held.end('rollback')) }
    },
    /** The last one's outcome, or `row-locked`. A branch is rolled back after its vote, and `local` commits. */
    attempt: async (
      mode: string,
      globalLockCheck: (typeof choices)[number],
      ...statements: readonly string[]
    ) => {
      const options = { globalLockCheck }
      const work = (session: Session) => send(database, session, ...statements)
      try {
        if (mode === 'local')
          return await transactionsOf<Session>(database.driver(), options).transaction(60_000, work)
        const xa = mode === 'xa' ? database.xa?.(options) : undefined
        const { value, end } = await undecided(xa ?? database.at(lockWaitMs, options), work)
        await end('rollback')
        return value
      } catch (error) {
        if (['row-locked', 'LS001'].includes(Object(error).code)) return 'row-locked'
        throw error
      }
    },
  }
}
