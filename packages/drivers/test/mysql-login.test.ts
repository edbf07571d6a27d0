import { createPool } from 'mysql2'
import { expect, test } from 'vitest'
import { allowKeyRetrievalOnLoopback } from '../src/index.ts'

// A pool connects only at its first statement, so no host is contacted.
test.each([
  ['127.0.0.1:3307', true],
  ['localhost', true],
  ['[::1]', true],
  ['db.invalid', false],
  ['127.0.0.1.invalid', false],
  ['localhost@db.invalid', false],
])('key retrieval from %s is allowed unasked: %s', async (host, isAllowed) => {
  const url = `mysql://shop:secret@${host}/shop`
  const pool = createPool(url)
  await allowKeyRetrievalOnLoopback(pool.promise(), url).end()
  expect(Reflect.get(pool.config, 'connectionConfig').allowPublicKeyRetrieval === true).toBe(
    isAllowed,
  )
})

test.each(['?', '?connectionLimit=2&'])("the URL's own choice stands after %s", (before) => {
  const pool = { config: { connectionConfig: { host: 'localhost' } } }
  allowKeyRetrievalOnLoopback(pool, `mysql://localhost/shop${before}allowPublicKeyRetrieval=false`)
  expect(pool.config.connectionConfig).toEqual({ host: 'localhost' })
})
