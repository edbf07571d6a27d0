import { writeFile } from 'node:fs/promises'
import { join, relative } from 'node:path'
import type { RaceFile, RacePlan } from '@lockstep/race'
import type { Format } from '../format.ts'

const settingsSource = 'packages/race/src/file/read-settings.ts'

interface SettingsReader {
  settingsOf(path: string): Promise<{
    readonly directory: string
    readonly schema: readonly string[]
    refusal?(response: { status: number; body: string }): boolean
    keep(name: string): boolean
    ignore(name: string): boolean
  }>
}

const faults = ['expire', 'pause', 'lost-reply', 'disconnect', 'crash', 'retry'] as const

const files: Readonly<Record<string, RaceFile>> = {
  'defaults.json': { start: 'node shop.js', requests: ['POST /buy/1', 'POST /buy/2'] },
  'every-field.json': {
    start: 'java -jar "my shop.jar" --server.port={{port}}',
    directory: '.',
    env: { CACHE: '{{redis.url}}' },
    schema: 'schema.sql',
    keys: ['SET stock 1', ['SET', '商品', '{"left": 1}']],
    mysql: 'mysql://root:se%23cret@127.0.0.1:3306',
    redis: 'redis://127.0.0.1:6379',
    ready: 'GET /health',
    setup: ['POST /open'],
    requests: [
      {
        request: 'POST /buy',
        setup: [{ request: 'POST /login', name: 'login', body: { user: '小明' } }],
        headers: { authorization: '{{login.token}}' },
        body: { item: 1 },
      },
      'POST /buy/2',
    ],
    after: ['GET /stock'],
    replicas: 1,
    invariant: 'select count(*) + :after = 1 from orders',
    refusal: ['售罄', { success: false }],
    faults,
    keep: ['*lease*'],
    ignore: ['orders.created'],
    otherPorts: [5672],
    restart: true,
    bound: 3,
    timeLimitMs: 60_000,
    startTimeoutMs: 30_000,
    requestTimeoutMs: 5_000,
    settleMs: 500,
    expireMs: 10_000,
    pauseMs: 2_200,
  },
}

/** The files that users write for `lockstep race`. */
export const raceFiles: Format = {
  name: 'race-files',
  needs: settingsSource,
  async write(_, directory) {
    await writeFile(join(directory, 'schema.sql'), 'create table orders (id int primary key);')
    for (const [name, file] of Object.entries(files))
      await writeFile(join(directory, name), JSON.stringify(file))
  },
  async read(version, directory) {
    const reader = await version.load<SettingsReader>(join(version.root, settingsSource))
    const names = ['worker_leases', 'orders.created', 'orders']
    const bodies = ['已售罄', '{"success":false}', '{"success":true}']
    const found: Record<string, unknown> = {}
    for (const file of Object.keys(files)) {
      const settings = await reader.settingsOf(join(directory, file))
      found[file] = {
        ...settings,
        directory: relative(directory, settings.directory),
        schema: settings.schema.map((path) => relative(directory, path)),
        refusal: bodies.filter((body) => settings.refusal?.({ status: 200, body })),
        keep: names.filter((name) => settings.keep(name)),
        ignore: names.filter((name) => settings.ignore(name)),
      }
    }
    return found
  },
}

const failureSource = 'apps/cli/src/race/failure-file.ts'

interface FailureFile {
  failureText(requests: readonly string[], plan: RacePlan): string
  readFailure(path: string, requests: readonly string[]): Promise<RacePlan>
}

const requests = ['POST /buy/1', 'POST /buy/2']

/** The file that `lockstep race --replay` reads, with a preemption and every fault. */
export const raceFailures: Format = {
  name: 'race-failures',
  needs: failureSource,
  async write(version, directory) {
    const file = await version.load<FailureFile>(join(version.root, failureSource))
    const shape = 'select 数量 from stock where id = ?'
    const injected = faults.map((fault, index) => ({
      after: { actor: 1, shape, occurrence: index + 1 },
      actor: 0,
      shape,
      fault,
    }))
    const text = file.failureText(requests, [{ after: null, actor: 1, shape }, ...injected])
    await writeFile(join(directory, 'race.failure.json'), text)
  },
  async read(version, directory) {
    const file = await version.load<FailureFile>(join(version.root, failureSource))
    return file.readFailure(join(directory, 'race.failure.json'), requests)
  },
}

/** A race file with a broker, a build and tolerated failures, and a failure file with a redelivery. */
export const raceQueues: Format = {
  name: 'race-queues',
  needs: 'packages/race/src/queues',
  async write(version, directory) {
    const settings: RaceFile = {
      build: 'mvn -q package',
      buildTimeoutMs: 90_000,
      start: 'java -jar shop.jar',
      env: { BROKER: '{{rabbitmq.url}}' },
      rabbitmq: 'amqp://guest:guest@127.0.0.1:5672',
      requests,
      tolerate: ['deadlock', 'duplicate-key', 503],
      faults: ['redeliver'],
    }
    await writeFile(join(directory, 'race.json'), JSON.stringify(settings))
    const file = await version.load<FailureFile>(join(version.root, failureSource))
    const shape = 'insert into 订单 values (?)'
    const after = { actor: 2, shape, occurrence: 1 }
    const text = file.failureText(requests, [{ after, actor: 2, shape, fault: 'redeliver' }])
    await writeFile(join(directory, 'race.failure.json'), text)
  },
  async read(version, directory) {
    const reader = await version.load<SettingsReader>(join(version.root, settingsSource))
    const settings = await reader.settingsOf(join(directory, 'race.json'))
    return {
      settings: { ...settings, directory: relative(directory, settings.directory) },
      plan: await raceFailures.read(version, directory),
    }
  },
}
