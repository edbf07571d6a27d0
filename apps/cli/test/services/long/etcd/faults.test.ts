import { setTimeout as sleep } from 'node:timers/promises'
import { judgeLinearizable, keyValue, type KvOp, type KvValue } from '@lockstep/check'
import { Cluster, holderOf } from '@lockstep/cluster'
import { nodeProgram } from '@lockstep/playground/node'
import type { HistoryEvent } from '@lockstep/process'
import { raftLab as lab } from '@lockstep/raft/lab'
import { type TemporaryDirectory, temporaryDirectory } from '@lockstep/servers'
import { GrpcClient, type Response } from '@lockstep/testing/etcd-client'
import * as fc from 'fast-check'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { patiently } from '../../etcd/members.ts'

const rounds = process.env['LOCKSTEP_LONG'] === '1' ? 60 : 4
const nodes = ['n1', 'n2', 'n3']
const settings = {
  snapshotEntries: 200,
  keepEntries: 20,
  historyRevisions: 10_000_000,
}

let directory: TemporaryDirectory
let cluster: Cluster
const clients = new Map<string, GrpcClient>()

beforeAll(async () => {
  directory = await temporaryDirectory('lockstep-etcd-faults-')
  const options = { program: nodeProgram('raft'), lab, cluster: 'test', nodes: 3, settings }
  cluster = await Cluster.start({ ...options, directory: directory.path, gatewayPort: 0 })
}, 120_000)

afterAll(async () => {
  for (const client of clients.values()) client.close()
  await cluster.stop()
  await directory.remove()
})

function clientOf(node: string): GrpcClient {
  const known = clients.get(node)
  if (known !== undefined && !known.session.closed && !known.session.destroyed) return known
  const client = new GrpcClient(
    cluster.gateway?.endpoints.split(',')[nodes.indexOf(node)] as string,
  )
  clients.set(node, client)
  return client
}

/** Sends an operation to a node; `undefined` if its outcome is unknown. */
async function perform(
  node: string,
  op: KvOp,
  serializable: boolean,
): Promise<KvValue | undefined> {
  const key = Buffer.from(op.key)
  const call = async (name: string, request: object, value: (response: Response) => KvValue) => {
    const response = await clientOf(node).call(name, request, {
      'grpc-timeout': '1S',
      hasleader: String(!serializable),
    })
    return response.code === undefined ? value(response) : undefined
  }
  if (op.type === 'get')
    return call('KV/Range', { key, serializable }, ({ kvs }) => ({
      type: 'value',
      value: kvs ? atob(kvs[0].value) : null,
    }))
  if (op.type === 'put')
    return call('KV/Put', { key, value: Buffer.from(op.value) }, () => ({ type: 'done' }))
  if (op.type === 'delete')
    return call('KV/DeleteRange', { key }, ({ deleted }) => ({
      type: 'deleted',
      existed: deleted === '1',
    }))
  const compare =
    op.from === null ? { key, version: 0 } : { key, target: 3, value: Buffer.from(op.from) }
  const success = [{ request_put: { key, value: Buffer.from(op.to) } }]
  return call('KV/Txn', { compare: [compare], success }, ({ succeeded = false }) => ({
    type: 'swapped',
    swapped: succeeded,
  }))
}

/** Records what clients ask and hear. */
class Recorder {
  readonly history: HistoryEvent<KvOp, KvValue>[] = []
  answered = 0

  async ask(node: string, op: KvOp, serializable = false): Promise<KvValue | undefined> {
    const id = this.history.length
    const client = `c${id}`
    this.history.push({ type: 'invoke', at: id, client, id, op })
    const value = await perform(node, op, serializable)
    const at = this.history.length
    this.history.push(
      value === undefined
        ? { type: 'info', at, client, id, why: 'no answer' }
        : { type: 'ok', at, client, id, value },
    )
    if (value !== undefined) this.answered++
    return value
  }
}

async function leader(): Promise<string> {
  let found: string | undefined
  await expect
    .poll(async () => (found = await holderOf(cluster, lab, 'leader')), patiently)
    .toBeDefined()
  return found as string
}

const cutOff = (node: string) =>
  cluster.apply({ do: 'partition', groups: [[node], nodes.filter((one) => one !== node)] })

test('a history through kills and partitions is linearizable, and all members report the same events', {
  timeout: 900_000,
}, async () => {
  const seed = Date.now()
  const kinds = await fc.sample(fc.constantFrom('get', 'get', 'get', 'put', 'cas', 'delete'), {
    seed,
    numRuns: 997,
  })
  const recorder = new Recorder()
  const over = new AbortController()
  const work = async (node: string, lane: number): Promise<void> => {
    for (let seen: string | null = null; !over.signal.aborted;) {
      const count = recorder.history.length
      const [type, key, value] = [
        kinds[count % kinds.length],
        `k${lane}/${count >> 9}`,
        `v${count}`,
      ]
      const op =
        type === 'cas'
          ? { type, key, from: seen, to: value }
          : { type, key, ...(type === 'put' && { value }) }
      const answer = await recorder.ask(node, op as KvOp)
      if (answer?.type === 'value') seen = answer.value
      if (answer === undefined) await sleep(100)
    }
  }
  const progress = async () => {
    await expect.poll(() => recorder.answered, patiently).toBeGreaterThan(recorder.answered + 200)
  }
  const working = nodes.flatMap((node) => [work(node, 0), work(node, 1)])
  try {
    for (let round = 0; round < rounds; round++) {
      await progress()
      const node = round % 4 < 2 ? await leader() : (nodes[(seed + round) % 3] as string)
      await (round % 2 === 0 ? cluster.apply({ do: 'crash', node }) : cutOff(node))
      await progress()
      await cluster.apply(round % 2 === 0 ? { do: 'restart', node } : { do: 'heal' })
    }
  } finally {
    over.abort()
    await Promise.all(working)
  }
  expect(judgeLinearizable(keyValue, recorder.history), `seed ${seed}`).toMatchObject({
    is: 'holds',
  })

  await expect.poll(() => clientOf('n1').put('z', 'last'), patiently).toHaveProperty('header')
  const events = await Promise.all(
    nodes.map(async (node) => {
      const stream = await clientOf(node).watch('k', { range_end: Buffer.of(0), start_revision: 1 })
      await stream.until((response) => response.events?.at(-1).kv.key === btoa('z'))
      stream.raw.close()
      return stream.events.slice(
        0,
        stream.events.findIndex(({ kv }) => kv.key === btoa('z')),
      )
    }),
  )
  const [first = []] = events
  expect(first.map(({ kv }) => Number(kv.mod_revision))).toEqual(first.map((_, at) => at + 2))
  expect(events).toEqual([first, first, first])
  const written = first.flatMap(({ kv }) => kv.value ?? [])
  expect(new Set(written).size).toBe(written.length)
})

test('a member that is cut off ends the watches that ask for a leader, and its serializable reads are stale', async () => {
  const recorder = new Recorder()
  const put = async (value: string) => {
    await expect
      .poll(() => recorder.ask('n2', { type: 'put', key: 's', value }), patiently)
      .toBeDefined()
  }
  await put('old')
  await expect.poll(() => recorder.ask('n1', { type: 'get', key: 's' }), patiently).toBeDefined()
  const demanding = await clientOf('n1').watch('s', {}, { hasleader: 'true' })
  const patient = await clientOf('n1').watch('s')
  await cutOff('n1')
  expect(await demanding.status).toEqual({ code: 14, message: 'etcdserver: no leader' })
  await put('new')
  expect(await recorder.ask('n1', { type: 'get', key: 's' })).toBeUndefined()
  expect(judgeLinearizable(keyValue, recorder.history)).toMatchObject({ is: 'holds' })
  await recorder.ask('n1', { type: 'get', key: 's' }, true)
  expect(judgeLinearizable(keyValue, recorder.history)).toMatchObject({ is: 'violated' })
  await cluster.apply({ do: 'heal' })
  await patient.until(({ events }) => events?.some(({ kv }) => kv.value === btoa('new')))
})
