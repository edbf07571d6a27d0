import {
  IdError,
  LeafSegments,
  LeasedSnowflake,
  Snowflake,
  SqlSegmentStore,
  SqlWorkerLeases,
} from '@lockstep/idgen'
import { isPermissionDenied } from '@lockstep/drivers/internal'
import { type Command, InvalidArgumentError } from 'commander'
import { type IdDatabase, openIdDatabase } from './service/id-database.ts'
import { IdMetrics } from './service/id-metrics.ts'
import { serveIds } from './service/id-service.ts'
import { address, port, integerBetween } from '../terminal/arguments.ts'
import { printDiagnostic, printLine } from '../terminal/output.ts'
import { endingSignal, exitCodeOfSignal } from '@lockstep/cluster/signals'
import { UsageError } from '../terminal/usage.ts'

interface Tag {
  readonly name: string
  readonly step: number
}

interface ServeOptions {
  readonly database: string
  readonly tag: readonly Tag[]
  readonly worker?: number
  readonly lease: boolean
  readonly serverCheck?: boolean
  readonly host: string
  readonly port: number
  readonly rate: number
  readonly randomStartMax: number
}

/** Serves ids over HTTP. */
export function addServe(id: Command): void {
  id.command('serve')
    .description('Serves ids over HTTP: segments of a database, and Snowflake ids.')
    .option(
      '--database <url>',
      'where segments and worker ids are kept: sqlite:FILE, postgres://… or mysql://…',
      'sqlite:lockstep-ids.db',
    )
    .option(
      '--tag <name:step>',
      'creates a tag with its step, such as orders:1000; may be given more than once',
      tags,
      [],
    )
    .option(
      '--worker <number>',
      'the worker id to lease from the database for Snowflake ids; by default any free one',
      integerBetween(0, 1023),
    )
    .option(
      '--no-lease',
      'use --worker without the database; no other process may have that number, and the clock must not go back over a restart',
    )
    .option('--server-check', 'refuse a database that can lose a commit, and so repeat ids')
    .option('--no-server-check', 'accept such a database without a warning')
    .option('--host <address>', 'where to listen', address, '127.0.0.1')
    .option('--port <number>', 'port 0 takes any free one', port, 7180)
    .option(
      '--rate <ids>',
      'the rate limit in ids per second: for each tag, and for all Snowflake ids together',
      integerBetween(1, 1_000_000_000),
      1_000_000,
    )
    .option(
      '--random-start-max <number>',
      'Snowflake ids of a millisecond begin at a random number up to this, so that they spread over shards',
      integerBetween(0, 4095),
      0,
    )
    .addHelpText(
      'after',
      "\nExample:\n  lockstep id serve --tag orders:1000\n  curl 'http://127.0.0.1:7180/v1/segment/orders?n=3'",
    )
    .action(serve)
}

async function serve(options: ServeOptions): Promise<void> {
  if (!options.lease && options.worker === undefined)
    throw new UsageError('--no-lease needs a fixed worker id, such as --worker 7.')
  const shutdownSignal = endingSignal()
  const opened = await openIdDatabase(options.database)
  const cleanups: (() => Promise<void>)[] = [() => opened.close()]
  try {
    await start(options, opened, cleanups)
    process.exitCode = exitCodeOfSignal(await shutdownSignal)
  } finally {
    // Shut down the service first, then its generators, then their database.
    for (const end of cleanups.toReversed()) await end()
  }
}

/** Starts the generators and the service, and adds their cleanup functions to `cleanups`. */
async function start(
  options: ServeOptions,
  { database }: IdDatabase,
  cleanups: (() => Promise<void>)[],
): Promise<void> {
  const { host, port: wanted, rate } = options
  const metrics = new IdMetrics()
  const segments = await openSegments(options, database, metrics)
  cleanups.push(async () => segments.close())
  const snowflake = await openSnowflake(options, database, metrics)
  cleanups.push(() => snowflake.close())
  const service = await serveIds({
    segments,
    snowflake,
    metrics,
    host,
    port: wanted,
    idsPerSecond: rate,
  }).catch((error: unknown) => {
    if (!(error instanceof Error && 'code' in error && error.code === 'EADDRINUSE')) throw error
    throw new UsageError(
      `Port ${wanted} is taken. Choose another with --port, or port 0 for any free one.`,
    )
  })
  cleanups.push(() => service.close())
  const worker = snowflake instanceof Snowflake ? options.worker : snowflake.workerId
  printLine(`ids are at ${service.url}/v1/ (worker ${worker})`)
}

async function openSnowflake(
  options: ServeOptions,
  database: IdDatabase['database'],
  metrics: IdMetrics,
): Promise<Snowflake | LeasedSnowflake> {
  const { worker, lease, randomStartMax } = options
  const settings = { observer: metrics.observer('snowflake'), randomStartMax }
  if (worker !== undefined && !lease) return new Snowflake({ ...settings, worker })
  try {
    return await LeasedSnowflake.open({ ...settings, leases: await leasesIn(database, options) })
  } catch (error) {
    if (!(error instanceof IdError) || worker === undefined) throw error
    if (error.code === 'exhausted') {
      throw new UsageError(
        `Another service of this database has worker id ${worker}. Choose another, or leave --worker out.`,
      )
    }
    if (!isPermissionDenied(error.cause)) throw error
    printDiagnostic(
      `Worker id ${worker} is not leased, so ids repeat if another process has it, or if the clock goes back over a restart. Let the role use the table lockstep_workers, or give --no-lease.`,
    )
    return new Snowflake({ ...settings, worker })
  }
}

async function openSegments(
  { tag, serverCheck, database: url }: ServeOptions,
  database: IdDatabase['database'],
  metrics: IdMetrics,
): Promise<LeafSegments> {
  const store = new SqlSegmentStore({
    database,
    ...(serverCheck !== undefined && { checksServer: serverCheck }),
  })
  for (const { name, step } of tag) await store.create(name, { step })
  const noTags = 'The database has no tags yet. Make one with --tag, such as --tag orders:1000.'
  let hasTable = false
  const readTags = async (): Promise<ReadonlyMap<string, number>> => {
    try {
      const found = await store.tags()
      hasTable = true
      return found
    } catch (error) {
      if (hasTable || !(error instanceof IdError && error.code === 'no-such-sequence')) throw error
      // A wrong path or folder gives a new SQLite file, which knows no other service's worker id.
      if (url.startsWith('sqlite:')) throw new UsageError(noTags)
      return new Map()
    }
  }
  const segments = await LeafSegments.open({
    store: { tags: readTags, load: (...request) => store.load(...request) },
    observer: metrics.observer('segment'),
  })
  if (!hasTable) printDiagnostic(`${noTags} Until then, only Snowflake ids are served.`)
  return segments
}

async function leasesIn(
  database: IdDatabase['database'],
  { worker, serverCheck }: ServeOptions,
): Promise<SqlWorkerLeases> {
  const leases = new SqlWorkerLeases({
    database,
    ...(serverCheck !== undefined && { checksServer: serverCheck }),
    ...(worker !== undefined && { workerId: worker }),
  })
  await leases.create()
  return leases
}

/** Collects tags of the form `name:step`, split at the last colon. */
function tags(text: string, before: readonly Tag[]): readonly Tag[] {
  const [, name, step] = /^(.{1,128}):([1-9]\d{0,8})$/.exec(text) ?? []
  if (name === undefined || step === undefined) {
    throw new InvalidArgumentError('Write it as name:step, such as orders:1000.')
  }
  return [...before, { name, step: Number(step) }]
}
