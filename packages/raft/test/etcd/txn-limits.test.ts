import { expect, test } from 'vitest'
import { started } from './member.ts'

const range = (more: object) => ({
  request_range: { key: Buffer.from('a'), range_end: Buffer.from('z'), ...more },
})
const put = { request_put: { key: Buffer.from('z') } }

test('a read-only transaction has wider limits than one in the log', async () => {
  const { client } = await started({ config: { readKeysMax: 5, answerBytesMax: 3500 } })
  for (const key of ['a', 'b', 'c']) await client.put(key, Buffer.alloc(1000, 0xfe))
  const txn = (...success: object[]) => client.call('KV/Txn', { success })
  const first = range({ limit: 1, keys_only: true })
  for (const reads of [[first, first], [range({})]]) {
    expect(await txn(...reads)).toMatchObject({ succeeded: true })
    expect(await txn(...reads, put)).toMatchObject({ code: 3 })
  }
  for (const more of [{ sort_order: 2 }, { min_mod_revision: 9 }]) {
    const scan = range({ limit: 1, ...more })
    expect(await txn(scan, scan)).toMatchObject({ code: 3 })
  }
})
