import type { SqlDriver } from '@lockstep/drivers'
import type { Resource } from '../../src/index.ts'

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
  ) => Resource<Session> & { resolve(branch: string, dirtyRows: 'keep' | 'restore'): Promise<void> }
  readonly xa?: () => Resource<Session>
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
