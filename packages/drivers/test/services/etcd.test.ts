import { hasServer, type RunningServer, startServer } from '@lockstep/servers'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { etcdDriver, postingCalls } from '../../src/index.ts'

describe.skipIf(!hasServer('etcd'))('etcd', () => {
  let server: RunningServer
  beforeAll(async () => {
    server = await startServer('etcd')
  })
  afterAll(() => server.stop())

  test.for(['URL', 'function'])('keeps, guards and watches keys through a %s', async (kind) => {
    const etcd = etcdDriver(kind === 'URL' ? server.url : postingCalls(server.url, fetch))
    const [prefix, key] = [`锁 ${kind}/`, `锁 ${kind}/é`]
    const { lease } = await etcd.grant(60_000)
    await etcd.put({ key: `锁 ${kind}0`, value: 'outside' })
    expect(await etcd.putIf({ key }, { key, value: 'first', lease })).toBe(true)
    expect(await etcd.putIf({ key }, { key, value: 'second' })).toBe(false)
    const changed = Promise.withResolvers<void>()
    expect(await etcd.watch(key, changed.resolve, new AbortController().signal)).toBe('first')
    await etcd.write(key, '🔒')
    await changed.promise
    expect(await etcd.list(prefix)).toMatchObject([{ suffix: 'é', value: '🔒' }])
    await etcd.revoke(lease)
    expect(await etcd.get(key)).toBeUndefined()
    expect(await etcd.keepAlive(lease)).toBe(false)
    expect(await etcd.put({ key, value: '', lease })).toBe(false)
  })
})
