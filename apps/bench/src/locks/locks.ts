/** Measures Redis locks, uncontended and contended. */
import { setTimeout as sleep } from 'node:timers/promises'
import { type RunningServer, startServer } from '@lockstep/servers'
import { Redis } from 'ioredis'
import { inRounds, median, type RoundOptions } from '../rounds.ts'
import { type LockClient, lockPackages, openLocks } from './contenders.ts'

/** One figure of one package. */
export interface LockRow {
  readonly figure: string
  readonly locks: string
  readonly value: number
}

export interface LockBenchOptions extends RoundOptions {
  /** The time to live of every lock. */
  readonly ttlMs: number
  /** How many clients contend for the same lock, in each of several runs. */
  readonly clients: readonly number[]
  /** How long a client waits for a server that is paused. */
  readonly giveUpMs: number
  /** How long each client holds the lock. */
  readonly holdMs: number
  /** The duration of a contended run. */
  readonly measureMs: number
}

/** Measures all packages on one Redis server, and on five independent ones. */
export async function benchLocks(options: LockBenchOptions): Promise<readonly LockRow[]> {
  const servers: RunningServer[] = []
  try {
    // At the end, each package loses the data of a server of its own.
    while (servers.length < Math.max(5, lockPackages.length)) servers.push(await newRedis())
    const urls = servers.map(({ url }) => url)
    const [first = ''] = urls
    const rows = [
      ...(await uncontended([first], options)),
      ...(await uncontended(urls.slice(0, 5), options)),
    ]
    rows.push(...(await withPausedServer(servers.slice(0, 5), options)))
    for (const clients of options.clients) {
      for (const name of lockPackages)
        rows.push(...(await contended(name, first, clients, options)))
    }
    const losses = lockPackages.map((name, at) => afterLoss(name, urls[at] ?? first, options.ttlMs))
    rows.push(...(await Promise.all(losses)).flat())
    return rows
  } finally {
    await Promise.all(servers.map((server) => server.stop()))
  }
}

/** Starts a Redis without AOF, so that no figure waits for a disk, and skips Redlock's delay after a restart. */
async function newRedis(): Promise<RunningServer> {
  const server = await startServer('redis', { settings: { appendonly: 'no' } })
  const admin = new Redis(server.url)
  await admin.set('lock:since', '0')
  admin.disconnect()
  return server
}

/** Measures how soon a holder notices that the server lost its data just after the grant. */
async function afterLoss(name: string, url: string, ttlMs: number): Promise<readonly LockRow[]> {
  const admin = new Redis(url)
  const client = openLocks(name, [url], ttlMs)
  let lostAt: number | undefined
  await client.untilLost?.('lost', async () => {
    await admin.flushall()
    lostAt = performance.now()
  })
  const notifiedAt = performance.now()
  await client.close()
  admin.disconnect()
  return lostAt === undefined
    ? []
    : [row('time to detect a loss, as a share of the ttl', name, (notifiedAt - lostAt) / ttlMs)]
}

/** Measures an uncontended lock. */
async function uncontended(
  urls: readonly string[],
  options: LockBenchOptions,
): Promise<readonly LockRow[]> {
  const clients = lockPackages.map((name) => openLocks(name, urls, options.ttlMs))
  const latencies = lockPackages.map((): number[] => [])
  const pairs = lockPackages.map((name, at) => ({
    name,
    run: async (times: number) => {
      const { acquire } = clients[at] as LockClient
      for (let pair = 0; pair < times; pair++) {
        const began = performance.now()
        const release = await acquire(`alone ${name}`)
        await release()
        latencies[at]?.push(performance.now() - began)
      }
    },
  }))
  // The first pair waits for the connections.
  for (const pair of pairs) await pair.run(1)
  const timings = await inRounds(pairs, options)
  for (const client of clients) await client.close()
  const what = `alone, ${urls.length} server${urls.length === 1 ? '' : 's'}`
  return lockPackages.flatMap((name, at) => {
    const cost = (timings[at] ?? []).map(({ times, cpuMs }) => (cpuMs / times) * 1000)
    // The pairs of the warm-up do not count. The first package would pay for compiling `ioredis`.
    const counted = (timings[at] ?? []).reduce((sum, { times }) => sum + times, 0)
    return [
      row(
        `${what}: acquire and release, p50, ms`,
        name,
        median(latencies[at]?.slice(-counted) ?? []),
      ),
      row(`${what}: processor time of the client, µs`, name, median(cost)),
    ]
  })
}

/** One of five servers is paused, and its connections stay open. */
async function withPausedServer(
  servers: readonly RunningServer[],
  { ttlMs, giveUpMs }: LockBenchOptions,
): Promise<readonly LockRow[]> {
  const rows: LockRow[] = []
  const pid = servers[0]?.pid ?? 0
  for (const name of lockPackages) {
    const urls = servers.map(({ url }) => url)
    const client = openLocks(name, urls, ttlMs)
    await (await client.acquire(`warm ${name}`))()
    process.kill(pid, 'SIGSTOP')
    const began = performance.now()
    const acquiring = client.acquire(`silent ${name}`)
    const released = acquiring.then((release) => release()).catch(() => undefined)
    await Promise.race([acquiring.catch(() => undefined), sleep(giveUpMs)])
    const figure = `one of 5 servers is paused: acquire, ms (${giveUpMs}: gave up)`
    rows.push(row(figure, name, performance.now() - began))
    process.kill(pid, 'SIGCONT')
    await released
    await client.close()
  }
  return rows
}

/** The statistics of one contending client. */
interface ClientStats {
  readonly waitsMs: number[]
  failed: number
}

/** Every client takes the same lock, holds it, releases it, and wants it again at once. */
async function contended(
  name: string,
  url: string,
  clients: number,
  { holdMs, measureMs, ttlMs }: LockBenchOptions,
): Promise<readonly LockRow[]> {
  const admin = new Redis(url)
  const opened = Array.from({ length: clients }, () => openLocks(name, [url], ttlMs))
  const all = opened.map((): ClientStats => ({ waitsMs: [], failed: 0 }))
  // The figures leave out the time in which clients connect and subscribe.
  await Promise.allSettled(opened.map(async ({ acquire }) => (await acquire(`warm ${name}`))()))
  const commandsBefore = await commandsOf(admin)
  const until = performance.now() + measureMs
  const loops = opened.map(async (client, at) => {
    const stats = all[at] as ClientStats
    for (let began = performance.now(); began < until; began = performance.now()) {
      try {
        const release = await client.acquire(`together ${name}`)
        stats.waitsMs.push(performance.now() - began)
        await sleep(holdMs)
        await release()
      } catch {
        stats.failed++
      }
    }
  })
  await Promise.all(loops)
  // Clients still waiting at the deadline get their turn, so the run takes longer.
  const spentMs = performance.now() - until + measureMs
  const commands = (await commandsOf(admin)) - commandsBefore
  for (const client of opened) await client.close()
  admin.disconnect()

  const counts = all.map(({ waitsMs }) => waitsMs.length)
  const acquired = counts.reduce((sum, count) => sum + count, 0)
  const turnMs = spentMs / acquired
  const longestMs = Math.max(...all.flatMap(({ waitsMs }) => waitsMs))
  const what = `${clients} clients on one lock`
  return [
    row(`${what}: acquired a second`, name, (acquired / spentMs) * 1000),
    row(`${what}: Jain's index of fairness`, name, jain(counts)),
    row(`${what}: clients that never got it`, name, counts.filter((n) => n === 0).length),
    row(
      `${what}: calls that failed`,
      name,
      all.reduce((sum, one) => sum + one.failed, 0),
    ),
    row(`${what}: longest wait, in fair turns`, name, longestMs / (turnMs * clients)),
    row(`${what}: Redis commands for each acquisition`, name, commands / acquired),
  ]
}

/** Jain's fairness index: 1 for equal shares, and 1/n if one had everything (Jain, Chiu and Hawe, 1984). */
export function jain(shares: readonly number[]): number {
  const sum = shares.reduce((total, share) => total + share, 0)
  const squares = shares.reduce((total, share) => total + share * share, 0)
  return (sum * sum) / (shares.length * squares)
}

/** All commands that the server has run, also those inside of scripts. */
async function commandsOf(redis: Redis): Promise<number> {
  const text = await redis.info('commandstats')
  return [...text.matchAll(/:calls=(\d+)/g)].reduce((sum, [, calls]) => sum + Number(calls), 0)
}

function row(figure: string, locks: string, value: number): LockRow {
  return { figure, locks, value: Number(value.toPrecision(3)) }
}
