import { expect, test } from 'vitest'
import { judgeLinearizable, keyValue, severalKeys } from '../../src/index.ts'

test.each([[{ a: 1 }], [[1, null]], [7n]])(
  'a read of %o, which is no string, gets a verdict',
  (read) => {
    const history = [
      { type: 'invoke', at: 0, client: 'c1', id: 0, op: { type: 'get', key: 'x' } },
      { type: 'ok', at: 1, client: 'c1', id: 0, value: { type: 'value', value: read as never } },
    ] as const
    for (const verdict of [
      judgeLinearizable(keyValue, history),
      judgeLinearizable(severalKeys, history),
    ]) {
      expect(verdict.is).toBe('violated')
      expect(JSON.parse(JSON.stringify(verdict))).toEqual(verdict)
    }
  },
)
