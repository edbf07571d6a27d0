import { expect, test } from 'vitest'
import { Actor } from '../../src/run/actor.ts'

const [own, other, redis] = [{ store: 'mysql' }, { store: 'mysql' }, { store: 'redis' }]
const on = (connection, shape, kind) => ({
  connection,
  statement: { store: connection.store, shape, kind },
})
const insert = on(own, 'insert', 'write')

function pointAfter(...commands) {
  const actor = new Actor('request', 0, {}, 'POST /order', { elapsed: () => 0 })
  actor.start()
  for (const command of commands) actor.complete(command)
  return actor.point
}

test.each([
  ['another connection', 'commit', other, false],
  ['another connection', 'rollback', other, false],
  ['its own connection', 'commit', own, true],
  ['Redis', 'commit', redis, true],
  // A pool hands out any connection.
  ['another connection', 'write', other, true],
])('a read on %s before a %s, and the point after that', (_, kind, connection, isSame) => {
  const [read, last] = [on(connection, 'select', 'read'), on(own, kind, kind)]
  expect(pointAfter(insert, read, last) === pointAfter(insert, last)).toBe(isSame)
})
