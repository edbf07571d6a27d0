import { type Certificate, hasOpenssl, selfSigned } from '@lockstep/servers'
import { GrpcClient } from '@lockstep/testing/etcd-client'
import { Etcd3, EtcdLeaseInvalidError, type IOptions } from 'etcd3'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { started } from '../../etcd/member.ts'

const patiently = { timeout: 50_000 }

function clientOf(hosts: string, options: Partial<IOptions> = {}): Etcd3 {
  const client = new Etcd3({ hosts, ...options })
  onTestFinished(() => client.close())
  return client
}

describe('the npm package etcd3', () => {
  test('writes, lists, watches and removes keys', async () => {
    const client = clientOf((await started()).etcd.endpoint).namespace('店/')
    const watcher = await client.watch().prefix('a').withPreviousKV().create()
    const seen: string[] = []
    watcher.on('put', ({ value }) => seen.push(String(value)))
    watcher.on('delete', (_, before) => seen.push(`was ${String(before?.value)}`))
    await client.put('a1').value('é')
    await client.put('a2').value('二')
    expect(await client.getAll().prefix('a').strings()).toEqual({ a1: 'é', a2: '二' })
    expect(await client.delete().key('a1')).toMatchObject({ deleted: '1' })
    await expect.poll(() => seen, patiently).toEqual(['é', '二', 'was é'])
    await watcher.cancel()
  })

  test('counts without a lost update, with its transactions and with its lock', async () => {
    const client = clientOf((await started()).etcd.endpoint)
    const add = () =>
      client.stm({ retries: 100 }).transact(async (tx) => {
        await tx.put('count').value(((await tx.get('count').number()) ?? 0) + 1)
      })
    await Promise.all([add(), add(), add(), add()])
    expect(await client.get('count').number()).toBe(4)
    const lock = await client.lock('door').acquire()
    await expect(client.lock('door').acquire()).rejects.toThrow('Failed to acquire')
    await lock.release()
    expect(await client.lock('door').do(() => 'inside')).toBe('inside')
  })

  test('keeps a lease alive, loses its keys when it expires, and knows the error for that', async () => {
    const client = clientOf((await started()).etcd.endpoint)
    const lease = client.lease(2, { autoKeepAlive: false })
    await lease.put('a').value('1')
    expect(await lease.keepaliveOnce()).toMatchObject({ TTL: '2' })
    await expect.poll(() => client.get('a').string(), patiently).toBeNull()
    await expect(client.put('a').lease(lease.grant()).exec()).rejects.toThrow(EtcdLeaseInvalidError)
  })
})

describe.runIf(hasOpenssl())('a member with TLS', () => {
  let ours: Certificate
  let theirs: Certificate

  beforeAll(async () => {
    ;[ours, theirs] = await Promise.all([selfSigned(), selfSigned()])
  })

  afterAll(() => Promise.all([ours.remove(), theirs.remove()]))

  test('serves only clients whose certificate its authority has signed', async () => {
    const tls = { cert: ours.cert, key: ours.key, ca: ours.cert }
    const { etcd, client, warnings } = await started({
      clientUrls: ['https://127.0.0.1:0'],
      clientTls: tls,
      tls,
    })
    expect(await client.put('a', '1')).toHaveProperty('header')
    for (const shown of [{}, { cert: theirs.cert, key: theirs.key }]) {
      const stranger = new GrpcClient(etcd.endpoint, { ca: ours.cert, ...shown })
      expect(await stranger.put('a', '2')).toMatchObject({ code: -1 })
      stranger.close()
    }
    expect([await etcd.store.get('a'), warnings.length]).toEqual(['1', 2])
  })
})
