import { existsSync } from 'node:fs'
import { allowKeyRetrievalOnLoopback, mysqlDriver } from '@lockstep/drivers'
import {
  type DecisionLog,
  LastResource,
  mysqlAtResource,
  MysqlResource,
  PostgresAtResource,
  PostgresLog,
  PostgresResource,
  type Resource,
  sqliteAtResource,
} from '@lockstep/tx'
import { openFileLog } from '@lockstep/tx/node'
import { type PartInDoubt, partsInDoubt } from '@lockstep/tx/services'
import { UsageError } from '../terminal/usage.ts'
import { serviceOf } from './services.ts'

/** Skips the server check: an operator must be able to repair whichever servers the application uses. */
const withoutServerCheck = { checksServer: false }

/** Databases that take part in transactions, by the names that the application gives them. */
export interface Databases {
  readonly resources: Readonly<Record<string, Resource>>
  readonly close: () => Promise<void>
}

const connections = 4
/** `pg` would wait for ever for a server that does not respond. */
const connectMs = 10_000

/** The participants that the flags name. */
export interface Participants {
  readonly database?: readonly string[]
  readonly service?: readonly string[]
}

/** An in-doubt branch, and the participant through which it was found. */
export interface InDoubtBranch extends PartInDoubt {
  readonly database: string
}

/** Lists the in-doubt branches of all participants: of one coordinator, or of all. */
export async function listInDoubt(
  { resources }: Databases,
  coordinator?: string,
): Promise<{
  readonly waiting: readonly InDoubtBranch[]
  readonly unreachable: readonly string[]
}> {
  // A last resource's branches have already committed, so they are never in doubt.
  const preparing = Object.entries(resources).filter(([, { kind }]) => kind !== 'last')
  const found = await Promise.all(
    preparing.map(async ([database, resource]) => {
      const { parts, silent: unreachable } = await partsInDoubt(resource, coordinator)
      return { waiting: parts.map((part) => ({ database, ...part })), unreachable }
    }),
  )
  return {
    waiting: found.flatMap(({ waiting }) => waiting),
    unreachable: found.flatMap(({ unreachable }) => unreachable),
  }
}

/** Opens databases that are given as `name=url` or `name=kind:url`, and services. */
export async function openDatabases({
  database: texts = [],
  service = [],
}: Participants): Promise<Databases> {
  if (texts.length + service.length === 0) throw new UsageError('Give a --database or a --service.')
  const resources = new Map<string, Resource>()
  for (const [name, resource] of service.map(serviceOf)) {
    if (resources.has(name)) throw new UsageError(`Two services have the name '${name}'.`)
    resources.set(name, resource)
  }
  const ends: (() => Promise<void>)[] = []
  for (const text of texts) {
    const [, name, kind = 'xa', url] =
      /^([\w.-]+)=(?:(xa|at|last):)?((?:postgres|postgresql|mysql|mariadb|sqlite):.+)$/.exec(
        text,
      ) ?? []
    if (name === undefined || url === undefined) {
      const example = 'NAME=postgres://USER@HOST/DATABASE, NAME=mysql://… or NAME=at:sqlite:FILE'
      const shown = text.replace(/(?<=\/\/[^:/]*:).*(?=@)/, '***')
      throw new UsageError(`'${shown}' names no database. Write ${example}.`)
    }
    if (resources.has(name)) throw new UsageError(`Two databases have the name '${name}'.`)
    const { kinds, end } = await connect(url)
    const resource = kinds[kind]
    if (resource === undefined)
      throw new UsageError(
        `SQLite cannot prepare a transaction. Write ${name}=at:${url} or ${name}=last:${url}.`,
      )
    resources.set(name, resource)
    ends.push(end)
  }
  return {
    resources: Object.fromEntries(resources),
    close: async () => void (await Promise.all(ends.map((end) => end()))),
  }
}

/** One database as each kind of resource that it can be. */
interface OpenDatabase {
  readonly kinds: Readonly<Record<string, Resource>>
  readonly end: () => Promise<void>
}

/** Each driver is loaded only when it is needed. */
async function connect(url: string): Promise<OpenDatabase> {
  if (url.startsWith('postgres')) {
    const pool = await postgresPool(url)
    const last = new LastResource(pool)
    const kinds = { xa: new PostgresResource(pool), at: new PostgresAtResource(pool), last }
    return { kinds, end: () => pool.end() }
  }
  if (url.startsWith('sqlite:')) {
    const file = url.slice('sqlite:'.length)
    if (!existsSync(file)) throw new UsageError(`There is no database at '${file}'.`)
    const { DatabaseSync } = await import('node:sqlite')
    const client = new DatabaseSync(file, { timeout: 5_000 })
    const kinds = { at: sqliteAtResource(client), last: new LastResource(client) }
    return { kinds, end: async () => client.close() }
  }
  const { createPool } = await import('mysql2/promise')
  const uri = url.replace(/^mariadb:/, 'mysql:')
  const pool = allowKeyRetrievalOnLoopback(createPool({ uri, connectionLimit: connections }), uri)
  const driver = mysqlDriver(pool, withoutServerCheck)
  const last = new LastResource(driver)
  const kinds = { xa: new MysqlResource(driver), at: mysqlAtResource(driver), last }
  return { kinds, end: () => pool.end() }
}

/** Opens the log of a coordinator: a directory, or a PostgreSQL database. */
export async function openLog(location: string, name: string): Promise<DecisionLog> {
  if (!/^postgres(ql)?:/.test(location)) {
    // A newly created log would hold no decisions.
    if (!existsSync(location)) throw new UsageError(`There is no decision log at '${location}'.`)
    return await openFileLog(location)
  }
  const pool = await postgresPool(location)
  const log = new PostgresLog({ pool, name, ...withoutServerCheck })
  return {
    begin: () => log.begin(),
    save: (decision) => log.save(decision),
    remove: (transaction) => log.remove(transaction),
    close: async () => {
      await log.close()
      await pool.end()
    },
  }
}

async function postgresPool(connectionString: string) {
  const { Pool } = await import('pg')
  const pool = new Pool({ connectionString, max: connections, connectionTimeoutMillis: connectMs })
  // The pool replaces a connection that breaks while it is idle.
  pool.on('error', () => {})
  return pool
}
