import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { request } from 'node:http'
import { inDirectory } from '@lockstep/servers'
import { post } from '@lockstep/testing/etcd-client'
import { expect, test } from 'vitest'
import { startEtcd } from '../../src/node/etcd/index.ts'
import { started } from './member.ts'

const all = { range_end: Buffer.of(0) }

test('both kinds of client mean the same keys and values', async () => {
  const { etcd, client } = await started()
  await etcd.store.put('键é😀', '值')
  await client.put('é', 'ü')
  expect((await client.get('键é😀')).kvs[0].value).toBe(Buffer.from('值').toString('base64'))
  expect(await etcd.store.get('é')).toBe('ü')
})

test('leases are listed by expiry', async () => {
  const { client } = await started()
  const ids: string[] = []
  for (const TTL of [9000, 600, 600, 600, 600, 600])
    ids.push((await client.call('Lease/LeaseGrant', { TTL })).ID)
  const { leases } = await client.call('Lease/LeaseLeases')
  expect(leases).toEqual([...ids.slice(1), ids[0]].map((ID) => ({ ID })))
})

test('bytes, the history and the alarm survive a restart, from the log or from a snapshot', async () => {
  const values = [randomBytes(300), Buffer.from(`\ufeff${'x'.repeat(300)}`), Buffer.from('\uffff')]
  for (const snapshotEntries of [1, 10_000]) {
    await inDirectory(async (directory) => {
      const options = { directory, config: { snapshotEntries, keepEntries: 0 } }
      const first = await started(options)
      for (const value of values) await first.client.put('a', value)
      await first.client.call('Maintenance/Alarm', { action: 1, alarm: 1 })
      await first.etcd.stop()
      const { etcd, client } = await started(options)
      const read = await Promise.all(values.map((_, at) => client.get('a', { revision: at + 2 })))
      expect(read.map(({ kvs }) => kvs[0].value)).toEqual(
        values.map((one) => one.toString('base64')),
      )
      expect(await client.put('a', '')).toMatchObject({ code: 8 })
      await etcd.stop()
    })
  }
})

test('a request may have 1.5 MiB of any bytes, and a larger one gets the errors of etcd', async () => {
  const { client } = await started()
  expect(await client.put('a', Buffer.alloc(1_570_000, 0xff))).toHaveProperty('header')
  const read = await client.call('KV/Txn', {
    success: [{ request_range: { key: Buffer.from('a') } }],
  })
  expect(atob(read.responses[0].response_range.kvs[0].value)).toHaveLength(1_570_000)
  expect(await client.put('a', Buffer.alloc(1_600_000))).toEqual({
    code: 3,
    message: 'etcdserver: request is too large',
  })
  expect(await client.put('a', Buffer.alloc(2_200_000))).toMatchObject({
    code: 8,
    message: expect.stringContaining('larger than max'),
  })
})

test('a range beyond the limits of one answer comes whole, sorted and limited', async () => {
  const { client } = await started({ config: { readKeysMax: 2 } })
  for (const key of 'abcde') await client.put(key, key)
  const keysOf = async (more: object) =>
    (await client.get('a', { ...all, ...more })).kvs.map(({ key }) => atob(key)).join('')
  expect([
    await keysOf({}),
    await keysOf({ limit: 3 }),
    await keysOf({ limit: 3, sort_order: 2 }),
  ]).toEqual(['abcde', 'abc', 'edc'])
})

test('a full store raises NOSPACE, and takes writes again after a compaction and a disarm', async () => {
  const { etcd, client } = await started({ config: { quotaBytes: 5000 } })
  const answers = await Promise.all(
    Array.from({ length: 12 }, () => client.put('a', 'x'.repeat(600))),
  )
  expect(answers.at(-1)).toEqual({ code: 8, message: 'etcdserver: mvcc: database space exceeded' })
  const { alarms } = await client.call('Maintenance/Alarm')
  const { header, errors } = await client.call('Maintenance/Status')
  expect(alarms).toEqual([{ memberID: header.member_id, alarm: 'NOSPACE' }])
  expect([errors.length, (await fetch(`${etcd.endpoint}/health`)).status]).toEqual([1, 503])
  await client.call('KV/Compact', { revision: header.revision })
  await post(etcd.endpoint, 'maintenance/alarm', { action: 'DEACTIVATE', ...alarms[0] })
  expect(await client.put('a', 'x')).toHaveProperty('header')
  expect(await (await fetch(`${etcd.endpoint}/health`)).json()).toMatchObject({ health: 'true' })
})

test('a stream of keep-alives is answered in order, however many come at once', async () => {
  const { client } = await started()
  const { ID } = await client.call('Lease/LeaseGrant', { TTL: 600 })
  const stream = client.open('Lease/LeaseKeepAlive')
  const ids = Array.from({ length: 600 }, (_, at) => (at % 2 === 0 ? ID : String(1000 + at)))
  for (const id of ids) stream.send({ ID: id })
  stream.raw.end()
  expect(await stream.status).toMatchObject({ code: 0 })
  expect(stream.responses.map((one) => [one.ID, one.TTL])).toEqual(
    ids.map((id) => [id, id === ID ? '600' : undefined]),
  )
})

test('what is not there is refused with what to do instead', async () => {
  const { client } = await started()
  const snapshot = client.open('Maintenance/Snapshot')
  snapshot.raw.end()
  expect(await snapshot.status).toEqual({
    code: 12,
    message: expect.stringContaining('lockstep kv snapshot save'),
  })
  expect(await client.call('Lease/LeaseGrant', { ID: -1, TTL: 5 })).toMatchObject({ code: 3 })
  let deep: object = {}
  for (let depth = 0; depth < 12; depth++) deep = { success: [{ request_txn: deep }] }
  expect(await client.call('KV/Txn', deep)).toMatchObject({
    code: 3,
    message: expect.stringContaining('nest'),
  })
})

test('a connection outlasts many evictions of its authority from the table of headers', async () => {
  const { client } = await started()
  const headersOf = (at: number) => ({
    ':authority': `${'host'.repeat(at % 40)}:1`,
    filler: `${at}`.repeat(100),
  })
  const answers = await Promise.all(
    Array.from({ length: 200 }, (_, at) => client.call('Maintenance/Status', {}, headersOf(at))),
  )
  expect(answers.filter(({ version }) => version === undefined)).toEqual([])
})

test('a web page cannot write through its visitor', async () => {
  const { etcd } = await started()
  const sent = request(`${etcd.endpoint}/v3/kv/put`, {
    method: 'POST',
    headers: { origin: 'http://localhost' },
  })
  const [response] = await once(sent.end('{"key":"YQ=="}'), 'response')
  expect([response.resume().statusCode, await etcd.store.get('a')]).toEqual([403, null])
})

test('a member that stops ends its streams with a status, after which clients reconnect', async () => {
  const { etcd, client } = await started()
  const stream = await client.watch('a')
  await etcd.stop()
  expect(await stream.status).toEqual({ code: 14, message: 'etcdserver: server stopped' })
})

test('options that cannot work are refused, and leave nothing running', async () => {
  const { etcd } = await started()
  await expect(startEtcd({ clientUrls: [etcd.endpoint] })).rejects.toMatchObject({
    code: 'port-taken',
  })
  await expect(startEtcd({ clientUrls: ['127.0.0.1:0'] })).rejects.toThrow('clientUrls must be')
  await expect(startEtcd({ clientUrls: ['https://127.0.0.1:0'] })).rejects.toThrow(
    'need each other',
  )
  await expect(startEtcd({ dataDir: 'x' } as object)).rejects.toThrow('dataDir is not an option')
})
