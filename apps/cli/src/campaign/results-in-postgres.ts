import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { Pool } from 'pg'
import { campaignSchema, readJson } from './records.ts'
import type { Claim, Results } from './results.ts'

/** The advisory lock serializes concurrent `CREATE TABLE` statements, one of which would otherwise fail. */
const createTables = `
  SELECT pg_advisory_xact_lock(hashtext('lockstep_campaigns'));
  CREATE TABLE IF NOT EXISTS lockstep_campaigns (
    name text PRIMARY KEY, campaign json NOT NULL, stop boolean NOT NULL DEFAULT false);
  CREATE TABLE IF NOT EXISTS lockstep_coordinators (
    name text PRIMARY KEY, holder uuid NOT NULL, seen timestamptz NOT NULL)`

/** A coordinator holds a lease, which each save renews. A session lock would not work through a connection pooler. */
const takeLease = `
  INSERT INTO lockstep_coordinators AS held VALUES ($1, $2, now())
  ON CONFLICT (name) DO UPDATE SET holder = $2, seen = now()
  WHERE held.seen < now() - interval '10 seconds' OR held.seen > now() + interval '10 seconds'
  RETURNING name`

const saveUnderLease = `
  WITH renewed AS (
    UPDATE lockstep_coordinators SET seen = now() WHERE name = $1 AND holder = $2 RETURNING name)
  INSERT INTO lockstep_campaigns SELECT name, $3::json FROM renewed
  ON CONFLICT (name) DO UPDATE SET campaign = excluded.campaign
  RETURNING name`

const pollMs = 250

type QueryColumn = (text: string, ...values: unknown[]) => Promise<readonly unknown[]>

/** Keeps each campaign as a row in PostgreSQL. */
export async function inPostgres(url: string): Promise<Results> {
  const pool = new Pool({
    connectionString: url,
    max: 1,
    connectionTimeoutMillis: 30_000,
    query_timeout: 30_000,
  })
  // The pool replaces a broken connection, and the next query reports what is wrong.
  pool.on('error', () => {})
  await pool.query(createTables)
  const queryColumn: QueryColumn = async (text, ...values) =>
    (await pool.query<unknown[]>({ text, values, rowMode: 'array' })).rows.flat()
  return {
    names: async () =>
      (await queryColumn('SELECT name FROM lockstep_campaigns ORDER BY name')).map(String),
    async load(name) {
      const [json] = await queryColumn(
        'SELECT campaign::text FROM lockstep_campaigns WHERE name = $1',
        name,
      )
      return json === undefined ? undefined : readJson(campaignSchema, json, `The row '${name}'`)
    },
    claim: (name) => claimRow(queryColumn, name),
    async setStop(name, isWanted) {
      await pool.query('UPDATE lockstep_campaigns SET stop = $2 WHERE name = $1', [name, isWanted])
    },
    isStopWanted: async (name) =>
      (await queryColumn('SELECT stop FROM lockstep_campaigns WHERE name = $1', name)).includes(
        true,
      ),
    close: () => pool.end(),
  }
}

/** Waits until a dead coordinator's lease expires, or until a renewal shows that its holder is alive. */
async function claimRow(queryColumn: QueryColumn, name: string): Promise<Claim | undefined> {
  const holder = randomUUID()
  let firstSeen: unknown
  while ((await queryColumn(takeLease, name, holder)).length === 0) {
    const [seen] = await queryColumn(
      'SELECT seen::text FROM lockstep_coordinators WHERE name = $1',
      name,
    )
    firstSeen ??= seen
    if (seen !== undefined && seen !== firstSeen) return undefined
    await sleep(pollMs)
  }
  return {
    save: async (campaign) =>
      (await queryColumn(saveUnderLease, name, holder, JSON.stringify(campaign))).length > 0,
    async release() {
      const text = 'DELETE FROM lockstep_coordinators WHERE name = $1 AND holder = $2'
      // Without the database, the lease expires.
      await queryColumn(text, name, holder).catch(() => {})
    },
  }
}
