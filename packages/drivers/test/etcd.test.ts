import { expect, test } from 'vitest'
import { etcdDriver } from '../src/index.ts'

/** A gateway that has no keys. `version` is the body of its reply to `/version`. */
function gatewayOf(version: string) {
  const paths: string[] = []
  const fetch = async (url: string) => {
    paths.push(url.replace('gateway', ''))
    return new Response(url.endsWith('/version') ? version : '{}')
  }
  return { etcd: etcdDriver('gateway', { fetch }), paths }
}

test.for(['{"etcdserver":"3.4.0"}', '{"etcdserver":"3.10.1"}', '403 Forbidden'])(
  'the version is asked once: %s',
  async (version) => {
    const { etcd, paths } = gatewayOf(version)
    await etcd.get('a')
    await etcd.get('a')
    expect(paths).toEqual(['/version', '/v3/kv/range', '/v3/kv/range'])
  },
)

test('an old server gets no request', async () => {
  const { etcd, paths } = gatewayOf('{"etcdserver":"3.3.25"}')
  await expect(etcd.grant(1_000)).rejects.toMatchObject({ code: 'unsupported-server' })
  expect(paths).toEqual(['/version'])
})

test('texts are stored in UTF-8, and bytes as they are', async () => {
  const bodies: object[] = []
  const etcd = etcdDriver(async (_path, body) => void bodies.push(body))
  await etcd.put({ key: 'é/锁', value: '🔒' })
  await etcd.put({ key: Uint8Array.of(0xe9), value: '', lease: '7' })
  const base64 = (text: string) => Buffer.from(text).toString('base64')
  expect(bodies).toEqual([
    { key: base64('é/锁'), value: base64('🔒') },
    { key: '6Q==', value: '', lease: '7' },
  ])
})
