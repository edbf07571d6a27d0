import { expect, test } from 'vitest'
import { asText } from '../../src/sql/text-rows.ts'

test('a column that a client returns as bytes keeps its byte order mark', () => {
  const name = '\ufeff名字'
  const { rows } = asText({ rows: [{ name: Buffer.from(name) }], insertId: '', changed: 0 })
  expect(rows).toEqual([{ name }])
})
