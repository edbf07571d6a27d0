import { existsSync } from 'node:fs'
import { mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { Option } from 'commander'
import { UsageError } from '../terminal/usage.ts'
import { type Campaign, campaignSchema, readJson } from './records.ts'

/** Where campaigns are kept, by name. */
export interface Results {
  names(): Promise<readonly string[]>
  load(name: string): Promise<Campaign | undefined>
  /** Replaces the whole campaign at once. */
  save(campaign: Campaign): Promise<void>
  /** The wish to stop a saved campaign is kept beside it, so that no `save` overwrites the wish. */
  setStop(name: string, isWanted: boolean): Promise<void>
  isStopWanted(name: string): Promise<boolean>
  close(): Promise<void>
}

export function resultsOption(): Option {
  return new Option('--results <place>', 'where campaigns are kept: a directory, or postgres://…')
    .env('LOCKSTEP_RESULTS')
    .default('.lockstep/campaigns')
}

/** Opens the results in a directory or in PostgreSQL, does some work, and closes them. */
export async function withResults<Value>(
  place: string,
  work: (results: Results) => Promise<Value>,
): Promise<Value> {
  const results = place.includes('://') ? await inPostgres(place) : inFiles(place)
  try {
    return await work(results)
  } finally {
    await results.close()
  }
}

function inFiles(directory: string): Results {
  const fileOf = (name: string, ending = 'json'): string => join(directory, `${name}.${ending}`)
  return {
    async names() {
      const files = existsSync(directory) ? await readdir(directory) : []
      return files.flatMap((file) => /^(.+)\.json$/.exec(file)?.[1] ?? []).sort()
    },
    async load(name) {
      const file = fileOf(name)
      if (!existsSync(file)) return undefined
      return readJson(campaignSchema, await readFile(file, 'utf8'), file)
    },
    async save(campaign) {
      const aside = fileOf(campaign.name, `${process.pid}.new`)
      await mkdir(directory, { recursive: true })
      await writeFile(aside, `${JSON.stringify(campaign, null, 2)}\n`, { flush: true })
      await rename(aside, fileOf(campaign.name))
    },
    setStop: (name, isWanted) =>
      isWanted ? writeFile(fileOf(name, 'stop'), '') : rm(fileOf(name, 'stop'), { force: true }),
    isStopWanted: async (name) => existsSync(fileOf(name, 'stop')),
    close: async () => {},
  }
}

/** Without the lock, one of two commands that both create the table fails. */
const createTable = `
  SELECT pg_advisory_xact_lock(hashtext('lockstep_campaigns'));
  CREATE TABLE IF NOT EXISTS lockstep_campaigns (
    name text PRIMARY KEY, campaign json NOT NULL, stop boolean NOT NULL DEFAULT false)`

async function inPostgres(url: string): Promise<Results> {
  if (!/^postgres(?:ql)?:/.test(url)) {
    throw new UsageError('--results takes a directory, or postgres://USER@HOST/DATABASE.')
  }
  const { Pool } = await import('pg')
  const pool = new Pool({
    connectionString: url,
    max: 1,
    connectionTimeoutMillis: 30_000,
    query_timeout: 30_000,
  })
  // The pool replaces a broken connection, and the next query reports what is wrong.
  pool.on('error', () => {})
  await pool.query(createTable)
  const column = async (text: string, ...values: unknown[]): Promise<readonly unknown[]> =>
    (await pool.query<unknown[]>({ text, values, rowMode: 'array' })).rows.flat()
  return {
    names: async () =>
      (await column('SELECT name FROM lockstep_campaigns ORDER BY name')).map(String),
    async load(name) {
      const [json] = await column(
        'SELECT campaign::text FROM lockstep_campaigns WHERE name = $1',
        name,
      )
      return json === undefined ? undefined : readJson(campaignSchema, json, `The row '${name}'`)
    },
    async save(campaign) {
      await pool.query(
        'INSERT INTO lockstep_campaigns VALUES ($1, $2) ON CONFLICT (name) DO UPDATE SET campaign = $2',
        [campaign.name, JSON.stringify(campaign)],
      )
    },
    async setStop(name, isWanted) {
      await pool.query('UPDATE lockstep_campaigns SET stop = $2 WHERE name = $1', [name, isWanted])
    },
    isStopWanted: async (name) =>
      (await column('SELECT stop FROM lockstep_campaigns WHERE name = $1', name)).includes(true),
    close: () => pool.end(),
  }
}
