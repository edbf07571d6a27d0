import { expect, test } from 'vitest'
import { EtcdWorkerLeases } from '../../src/index.ts'

test.for([
  ['café', 'latin1'],
  ['订单', 'utf8'],
] as const)('keys below %s are stored in %s', async ([prefix, encoding]) => {
  const bodies: Record<string, unknown> = {}
  const etcd = async (path: string, body: object) => {
    bodies[path] = body
    return { ID: '7', TTL: '10', succeeded: true }
  }
  await new EtcdWorkerLeases({ etcd, prefix }).lend()
  const stored = (suffix: string) => Buffer.from(prefix + suffix, encoding).toString('base64')
  expect(bodies).toMatchObject({
    'kv/range': { key: stored('/'), range_end: stored('0') },
    'kv/txn': {
      success: [{ requestPut: { key: stored('/holder/0'), value: 'Nw==', lease: '7' } }],
    },
  })
})
