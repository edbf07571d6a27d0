/** Runs the commands of the containers as processes. Each container gets a loopback address of its own. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { connectRaft } from '@lockstep/raft/node'
import { freePorts, hasServer, startServer, temporaryDirectory } from '@lockstep/servers'
import type { IStatefulSet } from 'kubernetes-models/apps/v1/StatefulSet'
import type { IJob } from 'kubernetes-models/batch/v1/Job'
import type { IPod } from 'kubernetes-models/v1/Pod'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import { documentsIn, textOf } from '../../deployment.ts'
import { environmentIn } from '../repository-copy.ts'

const root = join(import.meta.dirname, '../../..')
const directory = await temporaryDirectory('lockstep-deployment-')
const secret = 'the secret of this test, and of nothing else'
const patience = { timeout: 90_000, interval: 500 }

afterAll(() => directory.remove())

/** Resolves with the exit code. The end of the test ends the process. */
async function inContainer(
  [file = '', ...args]: readonly string[],
  env: object = {},
  signal?: AbortSignal,
): Promise<unknown> {
  const usual = environmentIn(root)
  const child = spawn(file, args, {
    cwd: directory.path,
    env: {
      ...usual,
      PATH: `${join(root, 'deploy')}:${usual['PATH']}`,
      TMPDIR: directory.path,
      ...env,
    },
    stdio: 'ignore',
  })
  const closed = once(child, 'close')
  signal?.addEventListener('abort', () => child.kill('SIGKILL'))
  onTestFinished(async () => {
    child.kill('SIGKILL')
    await closed
  })
  return (await closed)[0]
}

/** What an operator does once for each initial node. */
async function allowBootstrap(host: string): Promise<void> {
  await mkdir(join(directory.path, host), { recursive: true })
  await writeFile(join(directory.path, host, 'bootstrap'), '')
}

interface Container {
  readonly host: string
  readonly command: readonly string[]
  readonly env: Readonly<Record<string, string | undefined>>
}

/** Gives each host a loopback address and a folder, in the words of its command and its environment. */
async function networkOf(hosts: readonly string[]) {
  const [link, metrics] = await freePorts(2)
  const addressOf = (host: string): string => `127.0.0.${2 + hosts.indexOf(host)}`
  const within = (own: string) => (word: string) =>
    word
      .replaceAll(/0\.0\.0\.0|127\.0\.0\.1/g, addressOf(own))
      .replaceAll(/(?<=ws:\/\/)[^:]+/g, addressOf)
      .replaceAll(/7001|9464/g, (port) => String(port === '7001' ? link : metrics))
      .replaceAll('/data', own)
      .replaceAll('/tmp/', '')
  const run = ({ host, command, env }: Container, signal?: AbortSignal): Promise<unknown> => {
    const here = Object.entries(env).map(([name, value = '']) => [name, within(host)(value)])
    const all = { ...Object.fromEntries(here), LOCKSTEP_SECRET: secret }
    return inContainer(command.map(within(host)), all, signal)
  }
  const answers = async (host: string, port: unknown, path: unknown): Promise<void> => {
    const url = within(host)(`http://127.0.0.1:${String(port)}${String(path)}`)
    await expect.poll(async () => (await fetch(url)).status, patience).toBe(200)
  }
  const connect = (ids: readonly number[], more: { secret?: string } = { secret }) => {
    const peers = ids.map((i) => [`n${i}`, `${addressOf(hosts[i - 1] ?? '')}:${link}`])
    const client = { timeoutMs: patience.timeout }
    return connectRaft({ peers: Object.fromEntries(peers), client, ...more })
  }
  return { run, answers, connect }
}

interface ComposeService {
  readonly entrypoint: readonly string[]
  readonly command: readonly string[]
  readonly environment: Container['env']
  readonly profiles?: readonly string[]
  readonly healthcheck: { readonly test: readonly string[] }
}

test('the nodes of the compose file bootstrap a healthy cluster once, which asks for its secret', async () => {
  const [{ services }] = documentsIn(textOf('deploy/compose.yaml')) as [
    { services: Record<string, ComposeService> },
  ]
  const { run, connect } = await networkOf(Object.keys(services))
  const initial = Object.entries(services).filter(([, { profiles }]) => profiles === undefined)
  const up = (signal?: AbortSignal): readonly Promise<unknown>[] =>
    initial.map(([host, { entrypoint, command, environment }]) =>
      run({ host, command: [...entrypoint, ...command], env: environment }, signal),
    )
  for (const [host] of initial) await allowBootstrap(host)
  const down = new AbortController()
  const containers = up(down.signal)
  await using client = connect([1, 2, 3])
  await client.store.put('x', '1')
  await using stranger = connect([1, 2, 3], {})
  await expect(stranger.store.put('x', '2')).rejects.toThrow('secret')
  const [, ...command] = services['n1']?.healthcheck.test ?? []
  await expect.poll(() => run({ host: 'n1', command, env: {} }), patience).toBe(0)

  down.abort()
  await Promise.all(containers)
  for (const [host] of initial) await rm(join(directory.path, host, 'node'), { recursive: true })
  void up()
  for (const [host] of initial) {
    const log = (): Promise<string> => readFile(join(directory.path, host, 'node/node.log'), 'utf8')
    await expect.poll(log, patience).toContain('waits for its cluster')
  }
})

test('the pods of the StatefulSet answer their probes, grow, and are restored from a backup', async () => {
  const { metadata, spec } = documentsIn(textOf('deploy/kubernetes/nodes.yaml')).at(
    -1,
  ) as IStatefulSet
  const [node] = spec?.template.spec?.containers ?? []
  const [restoring] = documentsIn(textOf('deploy/kubernetes/restore.yaml')) as [IPod]
  expect([spec?.replicas, spec?.ordinals?.start]).toEqual([3, 1])
  const hostOf = (index: number): string => `${metadata?.name}-${index}.${spec?.serviceName}`
  const pod = (index: number, { command = [], env = [] } = node ?? {}): Container => {
    const given = Object.fromEntries(env.map(({ name, value }) => [name, value]))
    return { host: hostOf(index), command, env: { ...given, INDEX: String(index) } }
  }
  const { run, answers, connect } = await networkOf([1, 2, 3, 4].map(hostOf))
  const kv = (line: string): Promise<unknown> =>
    run({ ...pod(1), command: `with-secret lockstep kv ${line}`.split(' ') })

  for (const index of [1, 2, 3]) await allowBootstrap(hostOf(index))
  const scaleDown = new AbortController()
  const pods = [1, 2, 3, 4].map((index) => run(pod(index), scaleDown.signal))
  const probes = [node?.startupProbe, node?.livenessProbe, node?.readinessProbe]
  for (const one of probes) await answers(hostOf(1), one?.httpGet?.port, one?.httpGet?.path)
  await answers(hostOf(1), spec?.template.metadata?.annotations?.['prometheus.io/port'], '/metrics')
  await using client = connect([1, 2, 3])
  await client.store.put('x', 'saved')
  expect(await kv(`member add n4 ws://${hostOf(4)}:7001 --timeout ${patience.timeout}`)).toBe(0)
  await answers(hostOf(4), 9464, '/ready')
  expect((await client.store.members()).voters).toEqual(['n1', 'n2', 'n3', 'n4'])
  expect(await kv('snapshot save /tmp/backup')).toBe(0)
  await client.store.put('x', 'later')
  scaleDown.abort()
  await Promise.all(pods)

  // Two of the three voters are a majority.
  for (const index of [1, 2]) {
    expect(await run(pod(index, restoring.spec?.containers[0]))).toBe(0)
    void run(pod(index))
  }
  await using restored = connect([1, 2])
  expect(await restored.store.get('x')).toBe('saved')
})

test.skipIf(!hasServer('redis'))('all pods of the job end, also those that come late', async () => {
  const redis = await startServer('redis')
  onTestFinished(() => redis.stop())
  const [{ spec }] = documentsIn(textOf('deploy/kubernetes/campaign.yaml')) as [IJob]
  const { command = [], env = [] } = spec?.template.spec?.containers[0] ?? {}
  const pod = (index: number): Promise<unknown> =>
    inContainer(command, {
      ...Object.fromEntries(env.map(({ name, value }) => [name, value])),
      RUNS: 2,
      JOB_COMPLETION_INDEX: index,
      LOCKSTEP_REDIS: redis.url,
      LOCKSTEP_RESULTS: 'results',
    })
  expect(await Promise.all([pod(0), pod(1)])).toEqual([0, 0])
  expect(await Promise.all([pod(0), pod(2)])).toEqual([2, 0])
})
