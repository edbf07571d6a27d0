import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import {
  freePorts,
  hasServer,
  type RunningServer,
  startServer,
  temporaryDirectory,
} from '@lockstep/servers'
import { Redis } from 'ioredis'
import { Client } from 'pg'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'
import { withResults } from '../../../src/campaign/open-results.ts'
import { newCampaign } from '../../../src/campaign/start.ts'
import { cheapLab, failuresAmong } from '../../campaign/cheap-lab.ts'
import { type Started, startLockstep } from '../../command.ts'

const lab = join(import.meta.dirname, '../../campaign/watched-lab.ts')
const patience = { timeout: 100_000, interval: 200 }
const started: Started[] = []
let cwd: string

beforeEach(async () => {
  const directory = await temporaryDirectory('lockstep-campaign-')
  cwd = directory.path
  return () => directory.remove()
})

afterEach(async () => {
  for (const { child, finished } of started.splice(0)) {
    child.kill('SIGKILL')
    await finished
  }
})

/** Starts `lockstep campaign`. The word LAB stands for the file of the lab. */
function campaign(line: string, directory = cwd): Started {
  const words = line.split(' ').map((word) => (word === 'LAB' ? lab : word))
  const command = startLockstep(['campaign', ...words], { cwd: directory })
  started.push(command)
  return command
}

/** Waits until the results in a place have more runs than that. */
function beyond(runs: number, place: string, name: string): Promise<number> {
  return withResults(place, (results) =>
    vi.waitFor(async () => {
      const done = (await results.load(name))?.report.runs ?? 0
      expect(done).toBeGreaterThan(runs)
      return done
    }, patience),
  )
}

function resultsOf(runs: number) {
  const marks = [
    { mark: 'never', count: 0 },
    { mark: 'third', count: Math.ceil(runs / 3) },
  ]
  return { runs, marks, failures: failuresAmong(runs) }
}

async function printed({ finished }: Started): Promise<{ readonly runs: number }> {
  const { stdout, stderr } = await finished
  if (stdout === '') throw new Error(stderr)
  return JSON.parse(stdout)
}

test('on one machine a campaign goes on after kill -9, and keeps its results', async () => {
  const line = 'start LAB --runs 2000 --workers 2 --json'
  await writeFile(join(cwd, 'kill-at-1980'), '')
  expect((await campaign(line).finished).signal).toBe('SIGKILL')
  const other = await campaign(`${line} --plain`).finished
  expect(other).toMatchObject({ code: 2, stderr: expect.stringContaining('other options') })
  const again = campaign(line)
  expect(await printed(again)).toMatchObject({ ...resultsOf(2000), state: 'done' })
  expect((await again.finished).code).toBe(1)
  expect((await campaign('status').finished).stdout).toContain('40 runs, first at seed 7\n')
})

describe.skipIf(!hasServer('redis') || !hasServer('postgres'))('over Redis', () => {
  let redis: RunningServer
  let postgres: RunningServer
  const at = (name: string): string => `--name ${name} --redis ${redis.url}`
  const worker = (name: string, directory = cwd): Started =>
    campaign(`work LAB ${at(name)} --workers 1 --lease 2000`, directory)

  beforeAll(async () => {
    redis = await startServer('redis', { settings: { appendonly: 'no' } })
    postgres = await startServer('postgres')
  })

  afterAll(() => Promise.all([redis.stop(), postgres.stop()]))

  const runs = process.env['LOCKSTEP_LONG'] === '1' ? 100_000 : 4000
  test(`four workers, ${runs} runs, kill -9 of three: every seed ran, and each failure is reported once`, {
    timeout: 600_000,
  }, async () => {
    for (const share of [0.2, 0.5, 0.8])
      await writeFile(join(cwd, `kill-at-${runs * share + 180}`), '')
    const workers = [1, 2, 3, 4].map(() => worker('four'))
    await Promise.all(workers.map(({ line }) => line('Looking for')))
    const status = await printed(campaign(`start LAB ${at('four')} --runs ${runs} --json`))
    expect(status).toMatchObject({ ...resultsOf(runs), state: 'done' })
    const ends = await Promise.all(workers.map(({ finished }) => finished))
    expect(
      ends
        .map(({ code, signal }) => `${signal ?? code}`)
        .sort()
        .join(),
    ).toBe('0,SIGKILL,SIGKILL,SIGKILL')
    const ran = new Set((await readFile(join(cwd, 'seeds'), 'utf8')).trim().split('\n').map(Number))
    expect([...ran].filter((seed) => seed < runs)).toHaveLength(runs)
    const client = new Redis(redis.url)
    expect(await client.keys('*:range-*').finally(() => client.disconnect())).toEqual([])
  })

  test('a campaign in PostgreSQL outlives its coordinator and all data of Redis, until it is stopped', {
    timeout: 300_000,
  }, async () => {
    const kept = `--results ${postgres.url}`
    const line = `start LAB ${at('long')} ${kept} --runs 100000000 --range 50 --json`
    const [first, working] = [campaign(line), worker('long')]
    const before = await beyond(1000, postgres.url, 'long')
    expect(await withResults(postgres.url, (results) => results.claim('long'))).toBeUndefined()
    first.child.kill('SIGTERM')
    const interrupted = await printed(first)
    expect(interrupted.runs).toBeGreaterThanOrEqual(before)
    const second = campaign(line)
    await beyond(interrupted.runs, postgres.url, 'long')
    await redis.kill()
    const ran = (await readFile(join(cwd, 'seeds'), 'utf8')).split('\n').length
    await redis.restart()
    await beyond(ran + 500, postgres.url, 'long')
    expect((await campaign(`stop --name long ${kept}`).finished).code).toBe(0)
    const status = await printed(second)
    expect(status).toMatchObject({ marks: resultsOf(status.runs).marks, state: 'stopped' })
    expect((await working.finished).code).toBe(0)
  })

  test('a full Redis and strangers end no campaign; a run that ends its thread fails it, with its seed', async ({
    onTestFinished,
  }) => {
    const elsewhere = join(cwd, 'elsewhere')
    await mkdir(elsewhere)
    await writeFile(join(elsewhere, 'other-code'), '')
    await writeFile(join(cwd, 'exit-at-5'), '')
    const line = `start LAB ${at('odd')} --runs 6 --range 6`
    const client = new Redis(redis.url)
    onTestFinished(() => client.disconnect())
    const coordinator = campaign(line)
    await vi.waitFor(async () => expect(await client.keys('*:range-0')).not.toEqual([]), patience)
    await client.config('SET', 'maxmemory', 1)
    await client.del(await client.keys('lockstep:*-*-*'))
    await vi.waitFor(async () => expect(await client.info('errorstats')).toMatch(/OOM/), patience)
    await client.config('SET', 'maxmemory', 0)
    expect((await campaign(line).finished).stderr).toContain('Another coordinator runs')
    expect((await worker('odd', elsewhere).finished).stderr).toContain('runs differently here')
    expect((await campaign(line, elsewhere).finished).stderr).toContain(
      "another campaign called 'odd'",
    )
    const working = worker('odd')
    expect(await coordinator.finished).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('The run of seed 5 ended its thread: exit code 7'),
    })
    expect((await working.finished).code).toBe(0)
  })

  test('a new campaign removes the jobs that a crash left after the end of the last one', async ({
    onTestFinished,
  }) => {
    const client = new Redis(redis.url)
    onTestFinished(() => client.disconnect())
    const line = `start LAB ${at('left')} --runs 6 --range 6 --replace`
    const first = campaign(line)
    const notice = await vi.waitUntil(
      async () => JSON.parse(String(await client.get('lockstep:campaign:left'))),
      patience,
    )
    const jobs = () => client.keys(`*${notice.id}:range-0`)
    await vi.waitFor(async () => expect(await jobs()).not.toEqual([]), patience)
    first.child.kill('SIGKILL')
    await first.finished
    await client.set('lockstep:campaign:left', JSON.stringify({ ...notice, hasEnded: true }))
    campaign(line)
    await vi.waitFor(
      async () => expect(await client.get('lockstep:campaign:left')).not.toContain(notice.id),
      patience,
    )
    expect(await jobs()).toEqual([])
  })

  test('a Redis Cluster of one shard runs a campaign, and a missing right ends one', async ({
    onTestFinished,
  }) => {
    const [port] = await freePorts(1)
    const settings = { 'cluster-enabled': 'yes', 'cluster-port': String(port) }
    const sharded = await startServer('redis', { settings })
    const client = new Redis(sharded.url)
    onTestFinished(async () => {
      client.disconnect()
      await sharded.stop()
    })
    await client.call('CLUSTER', 'ADDSLOTSRANGE', 0, 16_383)
    await vi.waitFor(async () => expect(await client.cluster('INFO')).toMatch(/state:ok/), patience)
    const line = `start LAB --redis ${sharded.url} --runs 4 --json`
    const working = campaign(`work LAB --redis ${sharded.url} --workers 1`)
    expect(await printed(campaign(line))).toMatchObject({ runs: 4, state: 'done' })
    expect((await working.finished).code).toBe(0)
    await client.acl('SETUSER', 'default', '-@scripting')
    expect(await campaign(`${line} --replace`).finished).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('NOPERM'),
    })
  })

  test('a coordinator that was silent beyond its lease saves nothing more', async ({
    onTestFinished,
  }) => {
    const client = new Client(postgres.url)
    await client.connect()
    onTestFinished(() => client.end())
    const plan = { lab: 'a', flaws: [], link: 'a', fingerprint: 'a', firstSeed: 0, runs: 1 }
    const kept = newCampaign('late', cheapLab(), { ...plan, rangeRuns: 1, guided: false })
    await withResults(postgres.url, async (results) => {
      const first = await results.claim('late')
      expect(await first?.save(kept)).toBe(true)
      await client.query("UPDATE lockstep_coordinators SET seen = seen - interval '11 seconds'")
      const second = await results.claim('late')
      expect(await first?.save({ ...kept, state: 'stopped' })).toBe(false)
      await first?.release()
      expect(await results.load('late')).toMatchObject({ state: 'running' })
      expect(await second?.save({ ...kept, state: 'done' })).toBe(true)
    })
  })
})

test('a Redis that is not there is named at once, without its password', async () => {
  const { code, stderr } = await campaign('work --redis redis://:hush@127.0.0.1:1').finished
  expect(stderr).toContain('Cannot use Redis at 127.0.0.1:1')
  expect(stderr).not.toContain('hush')
  expect(code).toBe(1)
})
