import { expect, test } from 'vitest'
import { sqlStatement } from '../../src/proxy/sql/sql-statement.ts'
import { tokenize } from '../../src/proxy/sql/tokens.ts'
import { countingQueryOf } from '../../src/run/backlog.ts'

const counting = (sql) =>
  countingQueryOf(sqlStatement(tokenize(sql, true), false), { ageMs: 1_000, aheadMs: 60_000 })

test.each([
  ['SELECT id FROM outbox WHERE sent = 0 ORDER BY id LIMIT 20', 'outbox WHERE sent = 0'],
  [
    'select * from `order` o where id in (select id from b limit 1) for update skip locked',
    '`order` o where id in (select id from b limit 1)',
  ],
  [
    "update outbox set owner = 'a', tries = (select 1 from b) where sent = 0 limit 5",
    'outbox where sent = 0',
  ],
  ['delete from outbox where sent = 1', 'outbox where sent = 1'],
  // The service has read its clock a second ago.
  ["select 1 from a where due < '2027-01-08 23:59:30'", "a where due < '2027-01-09 00:00:31.000'"],
  [
    'select 1 from a where due < 1799430843642 or due < 1799430843',
    'a where due < 1799430904642 or due < 1799430904',
  ],
  ['select 1 from a where id > 545029816559075329', 'a where id > 545029816559075329'],
  ['select 1 from a where due <= NOW(3)', 'a where due <= (NOW(3) + interval 60 second)'],
  [
    'select 1 from a where due <= CURRENT_TIMESTAMP',
    'a where due <= (CURRENT_TIMESTAMP + interval 60 second)',
  ],
  ['select 1 from a where due <= unix_timestamp()', 'a where due <= (unix_timestamp() + 60)'],
])('the rows of %s are counted a minute ahead', (poll, source) => {
  expect(counting(poll)).toBe(`select count(*) from ${source}`)
})

test.each(['call next_job()', 'select 1', 'select id from a union select id from b'])(
  'only the server can answer %s',
  (poll) => expect(counting(poll)).toBeUndefined(),
)
