import { existsSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { messageOf } from '@lockstep/process/async'
import { maskSpans, warnOnce } from '@lockstep/process/internal'
import { readText } from '../../file/text-file.ts'
import { tokenize } from '../../proxy/sql/tokens.ts'
import { RaceError } from '../../race-error.ts'
import type { Address } from '../address.ts'
import { readBinaryDump } from './binary-dump.ts'
import { codeOf, isRefusal, quoted, SqlClient } from './client.ts'
import { inBatches } from './insert-batches.ts'
import { databaseNamedBy, otherDatabases } from './other-databases.ts'
import { type ClientState, type ScriptStatement, splitScript } from './script.ts'
import { serviceDatabases } from './service-database.ts'

/** A statement of a schema file. */
export interface SchemaStatement extends ScriptStatement {
  readonly path: string
  /** Whether it may hold bytes that are not UTF-8. */
  readonly isBinary: boolean
}

const sourceDepthMax = 16
/** What a dump sets for the replication of its own server. */
const replication = /^\s*set\s+@@(global\.gtid_purged|session\.sql_log_bin)/i
const aboutDatabase = /^\s*(use\b|(create(\s+or\s+replace)?|drop|alter)\s+(database|schema)\b)/i
const aboutAccounts =
  /^\s*((create(\s+or\s+replace)?|drop|alter|rename)\s+(user|role)|grant|revoke|flush\s+privileges|set\s+(password|default\s+role))\b/i
const use = /^\s*use\b/i
const notUtf8 =
  'It has text that is not valid UTF-8. Save it as UTF-8, or dump it again with --default-character-set=utf8mb4'
const definer = /^(\s*create\b[^"(]*?)\bdefiner\s*=\s*[^\s@]+@\S+/i

/** Nothing is looked for within an `INSERT`, and those are most of a dump. */
const mask = (sql: string): string =>
  /^insert /i.test(sql)
    ? 'insert'
    : maskSpans(sql, 'mysql', { comment: ' ', quoted: '"', marker: ' ' })

/** A dump names the definers of its views, triggers and routines, but those users do not exist here. */
function withoutDefiner(sql: string): string {
  const [whole = '', before = ''] = definer.exec(mask(sql)) ?? []
  return sql.slice(0, before.length) + sql.slice(whole.length)
}

/** `source` looks for a file beside the one that names it, and then in `directory`. */
export async function readSchema(
  paths: readonly string[],
  directory = '.',
): Promise<readonly SchemaStatement[]> {
  const statements: SchemaStatement[] = []
  async function read(path: string, client: ClientState, depth: number): Promise<void> {
    const { script, isDump } = await readScript(path)
    for (const entry of splitScript(script, client)) {
      if ('sql' in entry) {
        statements.push({ ...entry, path, isBinary: isDump && entry.sql.includes(" x'") })
        continue
      }
      const { command, argument, line } = entry
      const mistake = (text: string): RaceError =>
        new RaceError('bad-file', `${path}, line ${line}: ${text}`)
      if (command !== 'source')
        throw mistake(`The client's command ${command} is not supported. Remove it, or write SQL.`)
      if (depth === sourceDepthMax) throw mistake(`source nests more than ${depth} files deep.`)
      const places = [...new Set([dirname(path), directory].map((one) => resolve(one, argument)))]
      const found = places.find(existsSync)
      if (found === undefined) throw mistake(`source finds no file at ${places.join(' or ')}.`)
      await read(found, client, depth + 1)
    }
  }
  for (const path of paths) await read(path, { delimiter: ';' }, 0)
  return statements.filter(({ sql }) => !replication.test(mask(sql)))
}

async function readScript(path: string): Promise<{ script: string; isDump: boolean }> {
  try {
    return { script: await readText(path), isDump: false }
  } catch (error) {
    const script = await readBinaryDump(path)
    if (script === undefined) throw error
    return { script, isDump: true }
  }
}

/** Runs the files as they are on a throwaway server. Resolves with the service's database. */
export async function loadSchema(
  statements: readonly SchemaStatement[],
  address: Address,
  signal: AbortSignal,
): Promise<string> {
  // After a `DELIMITER`, the client sends several statements at once.
  const client = await SqlClient.connect(address, { signal, multipleStatements: true })
  try {
    const selected = [address.database]
    await runAll(statements, client, async (sql) => {
      if (use.test(mask(sql))) selected.push(await select(client, sql))
      else await runInSelected(client, sql, selected)
    })
    const [database = address.database, ...others] = await serviceDatabases(client, selected)
    if (others.length > 0)
      warnOnce(
        `the service gets the database ${database}, and not ${others.join(' or ')}. If that is wrong, put its own file last in "schema", with a USE`,
      )
    return database
  } finally {
    client.close()
  }
}

/** Runs a `USE`, and resolves with its database. A dump of one database often does not create it. */
async function select(client: SqlClient, sql: string): Promise<string> {
  await client.run(sql).catch(async (error: unknown) => {
    if (codeOf(error) !== 'ER_BAD_DB_ERROR') throw error
    const at = mask(sql).search(/use/i)
    await client.run(`${sql.slice(0, at)}create database ${sql.slice(at + 'use'.length)}`)
    await client.run(sql)
  })
  return (await client.column('select database()')).join()
}

/** The service's initial rows may follow a file that has left another database selected. */
async function runInSelected(
  client: SqlClient,
  sql: string,
  selected: readonly string[],
): Promise<void> {
  await runPortably(client, sql).catch(async (error: unknown) => {
    if (codeOf(error) !== 'ER_NO_SUCH_TABLE') throw error
    const [own] = await serviceDatabases(client, selected)
    if (own === undefined || own === selected.at(-1)) throw error
    await client.run(`use ${quoted(own)}`)
    await runPortably(client, sql)
  })
}

/**
 * Runs the files on a given server. Whatever databases they create, drop or select, all goes into that of `account`.
 * What they say about users is skipped, since the service logs in as `account`.
 */
export async function loadConfinedSchema(
  statements: readonly SchemaStatement[],
  account: Address,
  administrator: SqlClient,
  signal: AbortSignal,
): Promise<void> {
  const client = await SqlClient.connect(account, { signal })
  try {
    const open = await otherDatabases(client, account.database)
    const confined = statements.filter(
      ({ sql }) => ![aboutDatabase, aboutAccounts].some((about) => about.test(mask(sql))),
    )
    await runAll(confined, client, async (sql) => {
      refuseOthers(sql, open)
      await runPortably(client, sql).catch(async (error: unknown) => {
        if (codeOf(error) !== 'ER_BINLOG_CREATE_ROUTINE_NEED_SUPER') throw error
        // With a binary log, only an administrator may create a trigger or a function. It still runs as the account.
        refuseOthers(sql, await otherDatabases(administrator, account.database))
        await administrator.run(`use ${quoted(account.database)}`)
        const at = mask(sql).search(/\b(trigger|function)\b/i)
        await administrator.run(`${sql.slice(0, at)}definer = ${account.user}@'%' ${sql.slice(at)}`)
      })
    })
  } finally {
    client.close()
  }
}

function refuseOthers(sql: string, databases: readonly string[]): void {
  const lower = sql.toLowerCase()
  if (![...databases, 'test_'].some((name) => lower.includes(name.replaceAll('`', '``')))) return
  const other = databaseNamedBy(tokenize(sql, true), databases)
  if (other !== undefined)
    throw new RaceError(
      'bad-file',
      `It names the database ${other}, which the search did not create.`,
    )
}

async function runAll(
  statements: readonly SchemaStatement[],
  client: SqlClient,
  run: (sql: string) => Promise<void>,
): Promise<void> {
  for (const { sql, path, line, isBinary, parts } of inBatches(statements)) {
    try {
      await run(withoutDefiner(sql))
      if (isBinary) await refuseGarbledText(client)
    } catch (error) {
      if (!isRefusal(error) && codeOf(error) !== 'bad-file') throw error
      // One by one, the rows of a batch show which line is wrong.
      for (const part of parts ?? []) await runAll([part], client, run)
      if (parts !== undefined) continue
      const isGarbled = isBinary && /PARSE|WRONG_VALUE|INVALID/.test(codeOf(error) ?? '')
      const hint = isGarbled ? `. ${notUtf8}.` : hintOf(error, sql)
      throw new RaceError('bad-file', `${path}, line ${line}: ${messageOf(error)}${hint}`)
    }
  }
  await client.run('commit')
}

/** A dump turns strict mode off, so bytes that fit no text column cause only a warning. */
async function refuseGarbledText(client: SqlClient): Promise<void> {
  const warnings = await client.rows('show warnings')
  if (warnings.some(([, code]) => code === '1366' || code === '1300'))
    throw new RaceError('bad-file', `${notUtf8}.`)
}

/** Dumps of MySQL 8 name collations that MariaDB before 11.4 lacks. */
async function runPortably(client: SqlClient, sql: string): Promise<void> {
  await client.run(sql).catch(async (error: unknown) => {
    if (codeOf(error) !== 'ER_UNKNOWN_COLLATION') throw error
    const caseless = sql.replaceAll('utf8mb4_0900_ai_ci', 'utf8mb4_unicode_520_ci')
    await client.run(caseless.replaceAll(/utf8mb4_0900_(as_cs|bin)/g, 'utf8mb4_bin'))
  })
}

function hintOf(error: unknown, sql: string): string {
  if (codeOf(error) === 'ER_PARSE_ERROR' && /\bbegin\b/i.test(sql) && !/\bend\b/i.test(sql))
    return '. A body with semicolons needs a DELIMITER line before it.'
  if (codeOf(error) === 'ER_PARSE_ERROR' && /--[^\s\d]/.test(mask(sql)))
    return '. Within a statement, a comment needs a space after --.'
  if (/^\s*load\s+(data|xml)\s+(\w+\s+)?local\b/i.test(mask(sql)))
    return '. A schema cannot load local files. Write their rows as INSERT statements.'
  if (/ACCESS_DENIED/.test(codeOf(error) ?? ''))
    return ". On a given server, the schema can reach only the search's own database."
  return ''
}
