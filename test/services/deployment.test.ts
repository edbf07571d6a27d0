/** Runs the commands of the containers as processes. Each container gets a loopback address of its own. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { connectRaft } from '@lockstep/raft/node'
import { freePorts, hasServer, startServer, temporaryDirectory } from '@lockstep/servers'
import type { IStatefulSet } from 'kubernetes-models/apps/v1/StatefulSet'
import type { IJob } from 'kubernetes-models/batch/v1/Job'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import { documentsIn, textOf } from '../deployment.ts'
import { environmentIn } from './repository-copy.ts'

const root = join(import.meta.dirname, '../..')
const directory = await temporaryDirectory('lockstep-deployment-')
const secret = 'the secret of this test, and of nothing else'
const patience = { timeout: 90_000, interval: 500 }

afterAll(() => directory.remove())

/** Resolves with the exit code. The end of the test ends the process. */
async function inContainer(
  [file = '', ...args]: readonly string[],
  env: object = {},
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
  onTestFinished(async () => {
    child.kill('SIGKILL')
    await closed
  })
  return (await closed)[0]
}

interface NodeContainer {
  readonly host: string
  readonly command: readonly string[]
}

/** Starts the nodes, and uses them. Returns what makes a word of the first container true on this machine. */
async function expectCluster(nodes: readonly NodeContainer[]): Promise<(word: string) => string> {
  const [link, metrics] = await freePorts(2)
  const addressOf = (host: string): string =>
    `127.0.0.${2 + nodes.findIndex((one) => one.host === host)}`
  const within = (own: string) => (word: string) =>
    word
      .replace(/0\.0\.0\.0|127\.0\.0\.1/, addressOf(own))
      .replaceAll(/(?<=ws:\/\/)[^:]+/g, addressOf)
      .replaceAll(/7001|9464/g, (port) => String(port === '7001' ? link : metrics))
      .replace('/data', own)
  for (const { host, command } of nodes)
    void inContainer(command.map(within(host)), { LOCKSTEP_SECRET: secret })
  for (const { host } of nodes) {
    await expect
      .poll(() => statusOf(`http://${addressOf(host)}:${metrics}/ready`), patience)
      .toBe(200)
  }
  const peers = Object.fromEntries(
    nodes.map(({ host }, i) => [`n${i + 1}`, `${addressOf(host)}:${link}`]),
  )
  const [client, stranger] = [connectRaft({ peers, secret }), connectRaft({ peers })]
  try {
    await client.store.put('x', '1', { timeoutMs: patience.timeout })
    await expect(stranger.store.put('x', '2', { timeoutMs: patience.timeout })).rejects.toThrow(
      'secret',
    )
  } finally {
    await Promise.all([client.close(), stranger.close()])
  }
  return within(nodes[0]?.host ?? '')
}

async function statusOf(url: string): Promise<number> {
  return (await fetch(url)).status
}

interface ComposeService {
  readonly entrypoint: readonly string[]
  readonly command: readonly string[]
  readonly healthcheck: { readonly test: readonly string[] }
}

test('the nodes of the compose file form a healthy cluster that asks for its secret', async () => {
  const [{ services }] = documentsIn(textOf('deploy/compose.yaml')) as [
    { services: Record<string, ComposeService> },
  ]
  const here = await expectCluster(
    Object.entries(services).map(([host, one]) => ({
      host,
      command: [...one.entrypoint, ...one.command],
    })),
  )
  const [, ...check] = services['n1']?.healthcheck.test ?? []
  await expect.poll(() => inContainer(check.map(here)), patience).toBe(0)
})

test('the pods of the StatefulSet form a cluster, and answer their probes', async () => {
  const { metadata, spec } = documentsIn(textOf('deploy/kubernetes/nodes.yaml')).at(
    -1,
  ) as IStatefulSet
  const [pod] = spec?.template.spec?.containers ?? []
  const indexes = Array.from(
    { length: spec?.replicas ?? 0 },
    (_, i) => i + (spec?.ordinals?.start ?? 0),
  )
  const here = await expectCluster(
    indexes.map((index) => ({
      host: `${metadata?.name}-${index}.${spec?.serviceName}`,
      command: (pod?.command ?? []).map((word) => word.replace('$(INDEX)', String(index))),
    })),
  )
  const probes = [pod?.startupProbe, pod?.livenessProbe, pod?.readinessProbe].map(
    (one) => one?.httpGet,
  )
  const scrape = {
    port: spec?.template.metadata?.annotations?.['prometheus.io/port'],
    path: '/metrics',
  }
  for (const get of [...probes, scrape]) {
    await expect
      .poll(() => statusOf(here(`http://127.0.0.1:${get?.port}${get?.path}`)), patience)
      .toBe(200)
  }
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
