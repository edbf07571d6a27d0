/** What a member does for its clients under load, at its start, and after its removal. */
import { join } from 'node:path'
import { freePorts, temporaryDirectory } from '@lockstep/servers'
import { post } from '@lockstep/testing/etcd-client'
import { expect, onTestFinished, test } from 'vitest'
import { started } from './member.ts'

const patiently = { timeout: 50_000, interval: 20 }
const needsLeader = { hasleader: 'true' }

/** Starts the members of a cluster of two, one at a time. */
async function pair() {
  const directory = await temporaryDirectory('lockstep-etcd-test-')
  onTestFinished(() => directory.remove())
  const [a, b] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`)
  const config = { electionTimeoutMinMs: 300, electionTimeoutMaxMs: 600, heartbeatMs: 30 }
  const common = { peers: { a: a!, b: b! }, bootstrapDelayMs: 0, config }
  return (id: string) => started({ ...common, id, directory: join(directory.path, id) })
}

const probe = async (url: string) => {
  const response = await fetch(url)
  return [response.status, await response.text()]
}

test('many transactions with large answers all succeed, and so do the writes beside them', async () => {
  const { client, connect } = await started()
  const key = Buffer.from('object')
  await client.put('object', Buffer.alloc(256 * 1024, 'x'))
  const update = {
    compare: [{ key, target: 2, mod_revision: 1 }],
    success: [{ request_put: { key } }],
    failure: [{ request_range: { key } }],
  }
  const other = connect()
  const answers = await Promise.all([
    ...Array.from({ length: 100 }, () => client.call('KV/Txn', update)),
    ...Array.from({ length: 20 }, () => other.put('small', 'x')),
  ])
  expect(answers.filter(({ header }) => header === undefined)).toEqual([])
})

test('a watch that needs a leader waits for the first one, and the probes say so', async () => {
  const start = await pair()
  const { etcd, client } = await start('a')
  const watching = client.watch('x', {}, needsLeader)
  expect(await probe(`${etcd.endpoint}/livez`)).toEqual([200, 'ok\n'])
  expect(await probe(`${etcd.endpoint}/readyz`)).toEqual([
    503,
    expect.stringContaining('[-]linearizable_read failed'),
  ])
  expect(await probe(`${etcd.endpoint}/readyz?exclude=linearizable_read`)).toEqual([
    503,
    expect.stringContaining('[-]serializable_read failed: NOT CAUGHT UP'),
  ])
  const other = await start('b')
  const stream = await watching
  await expect.poll(() => probe(`${etcd.endpoint}/readyz`), patiently).toEqual([200, 'ok\n'])
  await other.etcd.stop()
  expect(await stream.status).toEqual({ code: 14, message: 'etcdserver: no leader' })
})

test('a removed member ends its watches and refuses calls, and one that never ran has no name', async () => {
  const start = await pair()
  const [a, b] = await Promise.all([start('a'), start('b')])
  await a.etcd.ready()
  const stream = await b.client.watch('x')
  const change = (step) => a.etcd.store.changeMembership({ steps: [step] }, { patienceMs: 50_000 })
  await change({ type: 'remove', id: 'b' })
  const refusal = { code: 14, message: expect.stringContaining('not a member') }
  expect([await stream.status, await b.client.get('x', { serializable: true })]).toEqual([
    refusal,
    refusal,
  ])
  for (const path of ['health?serializable=true', 'readyz/serializable_read'])
    expect(await probe(`${b.etcd.endpoint}/${path}`)).toEqual([503, expect.any(String)])
  const address = `127.0.0.1:${(await freePorts(1))[0]}`
  await change({ type: 'add-learner', id: 'c', address })
  const { members } = await a.client.call('Cluster/MemberList', { linearizable: true })
  expect(members.filter(({ name }) => name === undefined)).toMatchObject([
    { peerURLs: [`http://${address}`] },
  ])
})

test('a put whose deadline has passed writes nothing', async () => {
  const { client, etcd } = await started()
  const late = await client.call('KV/Put', { key: Buffer.from('x') }, { 'grpc-timeout': '1n' })
  expect([late.code, await etcd.store.get('x')]).toEqual([4, null])
})

test('small calls are answered as etcd answers them', async () => {
  const { client, etcd } = await started()
  expect(await post(etcd.endpoint, 'kv/put', { key: '-_8', value: 'YQ' })).toMatchObject({
    status: 200,
  })
  expect(await post(etcd.endpoint, 'kv/range', { key: '+/8=' })).toMatchObject({ count: '1' })
  expect(await post(etcd.endpoint, 'auth/status', {})).toMatchObject({ authRevision: '1' })
  const { ID } = await client.call('Lease/LeaseGrant', { TTL: 60 })
  expect(Number(ID)).toBeGreaterThanOrEqual(2 ** 32)
  const stream = await client.watch('x')
  for (let asked = 0; asked < 3; asked++) stream.send({ progress_request: {} })
  await expect.poll(() => stream.responses.length, patiently).toBe(4)
})
